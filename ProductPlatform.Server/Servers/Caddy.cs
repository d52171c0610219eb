namespace ProductPlatform.Server.Servers;

/// <summary>The Caddy of this machine. The platform has a file of its own, and one line in the Caddyfile that imports it.</summary>
internal static class Caddy
{
    public const string Package = "caddy";
    public const string Unit = "caddy.service";

    private const string Caddyfile = "/etc/caddy/Caddyfile";

    /// <summary>In Caddy's folder, an <c>import</c> of the owner with a wildcard could load the file a second time.</summary>
    private const string OwnFile = $"{Paths.Configuration}/Caddyfile";
    private const string Import = $"import {OwnFile}";

    /// <summary>Returns why an existing Caddyfile can't have the shop, for example because it has one of its hosts.</summary>
    public static async Task<string?> FindProblemAsync(Site site, CancellationToken cancellationToken)
    {
        // Without the variables of its unit, the Caddyfile can also fail on its own. Only the reload shows the result then.
        var others = string.Join('\n', Files.Read(Caddyfile).Split('\n').Where(line => line != Import));
        if (!File.Exists(Caddyfile) || await FindErrorAsync(others, cancellationToken) is not null)
            return null;

        return await FindErrorAsync($"{others}\n{ProxyConfiguration.Create(site)}", cancellationToken) is { } error
            ? $"The shop can't be added to {Caddyfile}. Each site in it needs braces and other host names. Caddy says: {error}"
            : null;
    }

    /// <exception cref="OperationException">Caddy refuses the configuration. It then has the one that it had.</exception>
    public static async Task PublishAsync(Site site, CancellationToken cancellationToken)
    {
        var earlier = Files.Read(OwnFile);
        AtomicFile.Write(OwnFile, ProxyConfiguration.Create(site));
        Files.AppendLine(Caddyfile, Import);
        try
        {
            await Systemd.RunAsync(["enable", Unit], cancellationToken);
            await Systemd.RunAsync(["reload-or-restart", Unit], cancellationToken);
        }
        catch (OperationException exception)
        {
            // Otherwise, the other sites would be gone after the next restart.
            if (earlier.Length > 0)
                AtomicFile.Write(OwnFile, earlier);
            else
                RemoveFiles();
            throw new OperationException(
                $"Caddy refuses {Caddyfile} with the shop in it. Correct the file, and repeat the command.\n"
                    + await Systemd.ReadLogAsync(Unit, cancellationToken),
                exception
            );
        }
    }

    /// <summary>Reloads Caddy only if this version has another configuration, so that an upgrade doesn't depend on the other sites.</summary>
    public static Task UpdateAsync(Site site, CancellationToken cancellationToken) =>
        Files.Read(OwnFile) == ProxyConfiguration.Create(site) ? Task.CompletedTask : PublishAsync(site, cancellationToken);

    public static async Task WithdrawAsync(CancellationToken cancellationToken)
    {
        if (!File.Exists(OwnFile))
            return;

        RemoveFiles();
        await Systemd.RunAsync(["try-reload-or-restart", Unit], cancellationToken);
    }

    private static void RemoveFiles()
    {
        Files.RemoveLine(Caddyfile, Import);
        File.Delete(OwnFile);
    }

    private static async Task<string?> FindErrorAsync(string configuration, CancellationToken cancellationToken)
    {
        // Relative imports need the file in this folder.
        const string candidate = "/etc/caddy/.productplatform-check";
        try
        {
            AtomicFile.WritePrivate(candidate, configuration);
            await Tool.Create("caddy", "adapt", "--adapter", "caddyfile", "--config", candidate).RunAsync(cancellationToken);
            return null;
        }
        catch (OperationException exception)
        {
            return exception.Message.Split('\n')[^1].Trim();
        }
        finally
        {
            Files.Delete(candidate);
        }
    }
}

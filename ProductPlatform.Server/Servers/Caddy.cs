namespace ProductPlatform.Server.Servers;

/// <summary>The Caddy of this machine. The platform has files of its own, and a line in the Caddyfile that imports each.</summary>
internal static class Caddy
{
    public const string Package = "caddy";
    public const string Unit = "caddy.service";

    private const string Caddyfile = "/etc/caddy/Caddyfile";
    private const string WelcomePage = "/usr/share/caddy/index.html";

    /// <summary>In Caddy's folder, an <c>import</c> of the owner with a wildcard could load the file a second time.</summary>
    private const string SitesFile = $"{Paths.Configuration}/Caddyfile";

    /// <summary>With a file of their own, the further names can change while the sites stay, and they outlast a rollback.</summary>
    private const string RedirectsFile = $"{Paths.Configuration}/redirects.caddy";

    private static readonly string[] OwnFiles = [SitesFile, RedirectsFile];

    /// <summary>Returns why an existing Caddyfile can't have the shop, for example because it has one of its hosts.</summary>
    public static async Task<string?> FindProblemAsync(Site site, CancellationToken cancellationToken)
    {
        // Without the variables of its unit, the Caddyfile can also fail on its own. Only the reload shows the result then.
        var others = RemoveImports(Files.Read(Caddyfile));
        if (!File.Exists(Caddyfile) || (await AdaptAsync(others, cancellationToken)).Error is not null)
            return null;

        return (await AdaptAsync($"{others}\n{ProxyConfiguration.Create(site)}", cancellationToken)).Error is { } error
            ? $"The shop can't be added to {Caddyfile}. Each site in it needs braces and other host names. Caddy says: {error}"
            : null;
    }

    /// <summary>Returns the configuration without the platform. If possible, it includes the files that the Caddyfile imports.</summary>
    public static async Task<string> ReadOtherSitesAsync(CancellationToken cancellationToken)
    {
        var others = RemoveImports(Files.Read(Caddyfile));
        return File.Exists(Caddyfile) ? (await AdaptAsync(others, cancellationToken)).Json ?? others : "";
    }

    /// <exception cref="OperationException">Caddy refuses the configuration. It then has the one that it had.</exception>
    public static Task PublishAsync(Site site, CancellationToken cancellationToken) => LoadAsync(CreateFiles(site), cancellationToken);

    /// <summary>Reloads Caddy only if this version has another configuration, so that an upgrade doesn't depend on the other sites.</summary>
    public static Task UpdateAsync(Site site, CancellationToken cancellationToken) =>
        CreateFiles(site).All(file => Files.Read(file.Key) == file.Value) ? Task.CompletedTask : PublishAsync(site, cancellationToken);

    /// <summary>Changes only the further names.</summary>
    public static Task RedirectAsync(Site site, bool isPermanent, CancellationToken cancellationToken) =>
        LoadAsync(CreateFiles(Files.Read(SitesFile), ProxyConfiguration.CreateRedirects(site, isPermanent)), cancellationToken);

    public static async Task WithdrawAsync(CancellationToken cancellationToken)
    {
        if (!OwnFiles.Any(File.Exists))
            return;

        Write(CreateFiles(sites: "", redirects: ""));
        await ReloadAsync("try-reload-or-restart", cancellationToken);
    }

    /// <summary>Whether the only site is that of the package, which shows its welcome page under every name of the server.</summary>
    internal static bool HasOnlyWelcomeSite(string caddyfile) =>
        caddyfile.Split('\n', StringSplitOptions.TrimEntries).Where(line => line is [not '#', ..]).ToList()
            is [":80 {", "root * /usr/share/caddy", "file_server", "}"];

    private static Dictionary<string, string> CreateFiles(Site site) =>
        CreateFiles(ProxyConfiguration.Create(site), ProxyConfiguration.CreateRedirects(site, isPermanent: true));

    /// <summary>Returns the text of each file. An empty one is deleted.</summary>
    private static Dictionary<string, string> CreateFiles(string sites, string redirects)
    {
        var files = new Dictionary<string, string> { [SitesFile] = sites, [RedirectsFile] = redirects };
        var text = Files.Read(Caddyfile);
        if (HasOnlyWelcomeSite(RemoveImports(text)) && Files.Read(WelcomePage).Contains("Caddy works!", StringComparison.Ordinal))
            text = "# The sites of Caddy. You can add your own, each in braces. See https://caddyserver.com/docs/caddyfile\n";
        foreach (var file in OwnFiles)
            text = files[file] is "" ? Lines.Remove(text, GetImport(file)) : Lines.Append(text, GetImport(file));
        files[Caddyfile] = text;
        return files;
    }

    private static async Task LoadAsync(Dictionary<string, string> files, CancellationToken cancellationToken)
    {
        var earlier = files.Keys.ToDictionary(path => path, Files.Read);
        Write(files);
        try
        {
            await Systemd.RunAsync(["enable", Unit], cancellationToken);
            await ReloadAsync("reload-or-restart", cancellationToken);
        }
        catch (OperationException exception)
        {
            // Otherwise, the other sites would be gone after the next restart.
            Write(earlier);
            throw new OperationException(
                $"Caddy refuses {Caddyfile} with the shop in it. Correct the file, and repeat the command.\n"
                    + await Systemd.ReadLogAsync(Unit, cancellationToken),
                exception
            );
        }
    }

    /// <summary>Caddy opens new listeners and closes the old ones, which would reset the connections that it hasn't accepted yet.</summary>
    private static Task ReloadAsync(string command, CancellationToken cancellationToken) =>
        ConnectionMigration.EnableDuringAsync(() => Systemd.RunAsync([command, Unit], cancellationToken));

    /// <summary>In this order, the Caddyfile never imports a missing file.</summary>
    private static void Write(Dictionary<string, string> files)
    {
        foreach (var file in OwnFiles.Where(file => files[file] is not ""))
            AtomicFile.Write(file, files[file]);
        Files.Overwrite(Caddyfile, files[Caddyfile]);
        foreach (var file in OwnFiles.Where(file => files[file] is ""))
            Files.Delete(file);
    }

    private static string GetImport(string file) => $"import {file}";

    private static string RemoveImports(string caddyfile) => OwnFiles.Select(GetImport).Aggregate(caddyfile, Lines.Remove);

    private static async Task<(string? Json, string? Error)> AdaptAsync(string configuration, CancellationToken cancellationToken)
    {
        // Relative imports need the file in this folder.
        var candidate = $"/etc/caddy/.productplatform-check-{Environment.ProcessId}";
        try
        {
            AtomicFile.WritePrivate(candidate, configuration);
            return (await Tool.Create("caddy", "adapt", "--adapter", "caddyfile", "--config", candidate).RunAsync(cancellationToken), null);
        }
        catch (OperationException exception)
        {
            return (null, exception.Message.Split('\n')[^1].Trim());
        }
        finally
        {
            Files.Delete(candidate);
        }
    }
}

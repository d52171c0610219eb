using ProductPlatform.Server.Backups;
using ProductPlatform.Server.Platform;
using ProductPlatform.Server.Servers;

namespace ProductPlatform.Server.Installing;

/// <summary>
/// The command <c>upgrade</c>. Migrations only add to the schema, so a return to the previous version restores no backup, and loses no
/// like that arrived meanwhile.
/// </summary>
internal static class Upgrade
{
    /// <summary>Each version writes its own units. All later versions must keep this command, because earlier ones call it.</summary>
    public const string ConfigureCommand = "configure";

    public static async Task RunAsync(string archive, CancellationToken cancellationToken)
    {
        var installed = InstalledPlatform.Open().Release;
        Console.WriteLine($"Copying the programs to {Paths.Programs}");
        var next = await Release.AddAsync(archive, cancellationToken);
        if (next == installed && !File.Exists(Paths.UpgradeMarker))
            Console.WriteLine($"Version {next.Version} is installed already.");
        else
            await SwitchAsync(next, cancellationToken);
    }

    public static async Task SwitchAsync(Release next, CancellationToken cancellationToken)
    {
        var previous = InstalledPlatform.Open();
        var platform = previous with { Release = next };
        var known = await previous.FindFailuresAsync(cancellationToken);
        try
        {
            Console.WriteLine($"The data is saved in {(await ServerBackup.CreateAsync(previous, cancellationToken)).Folder}");
            Console.WriteLine($"Migrating the databases, while version {previous.Release.Version} runs");
            await platform.MigrateAsync(cancellationToken);
        }
        catch (OperationException exception)
        {
            throw new OperationException(
                $"{exception.Message}\nThe upgrade has failed. Version {previous.Release.Version} still runs.",
                exception
            );
        }

        try
        {
            Console.WriteLine($"Switching to version {next.Version}");
            AtomicFile.Write(Paths.UpgradeMarker, "");
            await ActivateAsync(platform, known, cancellationToken);
        }
        catch (Exception exception)
        {
            // Catch everything, also Ctrl-C: a version that hasn't passed its check must not stay.
            var reason = cancellationToken.IsCancellationRequested ? "The upgrade was interrupted." : exception.Message;
            await Console.Error.WriteLineAsync($"{reason}\nReturning to version {previous.Release.Version}");
            await ActivateAsync(previous, known, CancellationToken.None);
            throw new OperationException(
                $"The upgrade has failed. Version {previous.Release.Version} runs again, with all data.",
                exception
            );
        }

        Console.WriteLine($"Version {next.Version} runs.");
    }

    /// <summary>Writes the configuration of the version to which this program belongs.</summary>
    public static async Task<int> ConfigureAsync(CancellationToken cancellationToken)
    {
        var platform = InstalledPlatform.Open() with { Release = Release.Own };
        await Units.WriteAsync(platform, cancellationToken);
        if (platform.Site.WebServer == WebServer.Caddy)
            await Caddy.UpdateAsync(platform.Site, cancellationToken);
        await Systemd.RunAsync(["start", .. Units.Timers], cancellationToken);
        return 0;
    }

    /// <summary>The command <c>productplatform</c> stays that of the previous version until the check has passed.</summary>
    private static async Task ActivateAsync(InstalledPlatform platform, List<HealthFailure> known, CancellationToken cancellationToken)
    {
        await Tool.Create(platform.Release.Launcher, ConfigureCommand).RunAsync(cancellationToken);
        await platform.RestartAsync(known, cancellationToken);
        await Files.LinkAsync(Paths.Current, platform.Release.Folder);
        File.Delete(Paths.UpgradeMarker);
        platform.Release.DeleteOthers();
    }
}

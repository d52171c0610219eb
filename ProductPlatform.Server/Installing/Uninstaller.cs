using ProductPlatform.Server.Platform;
using ProductPlatform.Server.Servers;

namespace ProductPlatform.Server.Installing;

/// <summary>The command <c>uninstall</c>. It keeps the packages, which other sites can use, and all data.</summary>
internal static class Uninstaller
{
    public static async Task RunAsync(CancellationToken cancellationToken)
    {
        // An interrupted installation has units, but no current version.
        var platform = Site.Find() is { } site ? new InstalledPlatform(Release.Own, site, SettingsFile.Read()) : InstalledPlatform.Open();
        var settings = platform.Settings;
        await Caddy.WithdrawAsync(cancellationToken);
        await Units.DeleteAsync(platform, cancellationToken);
        Console.WriteLine(
            $"""
            The shop is offline, and ProductPlatform is removed. Its data is kept, and 'install' continues with it:

              Databases  {LocalDatabase.Describe(settings)}
              Queues     {(
                LocalBroker.IsManaged(settings)
                    ? $"the virtual host {LocalBroker.Name} of RabbitMQ"
                    : $"in the broker that {Paths.Settings} names"
            )}
              Pictures   {platform.PictureFolder ?? $"the bucket {settings["Pictures__Bucket"]}"}
              Backups    {platform.Options.BackupFolder}
              Settings   {Paths.Settings} and {Paths.Configuration}

            The packages of the database server, the broker and the web server are still installed.
            """
        );
        if (platform.Site.WebServer != WebServer.Caddy)
            Console.WriteLine("Remove productplatform.conf from the configuration of your web server.");

        WorkingSettings.Forget();
        Files.Delete(Paths.AppliedSettings);
        Files.Delete(Paths.Report);
        // This is last, because the folder contains this program.
        File.Delete(Paths.Command);
        Files.Delete(Paths.UpgradeMarker);
        Disk.DeleteFolder(Paths.Programs);
    }
}

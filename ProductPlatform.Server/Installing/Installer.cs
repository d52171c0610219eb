using ProductPlatform.Server.Backups;
using ProductPlatform.Server.Platform;
using ProductPlatform.Server.Servers;

namespace ProductPlatform.Server.Installing;

/// <summary>The command <c>install</c>. Each step does only what is missing, so that it can be interrupted and repeated.</summary>
internal static class Installer
{
    private static readonly TimeSpan CertificateTimeout = TimeSpan.FromMinutes(3);

    public static async Task RunAsync(Site site, bool skipsDns, CancellationToken cancellationToken)
    {
        if (File.Exists(Paths.RestoreMarker))
            throw new OperationException("A restore was interrupted, so the data is incomplete. Repeat the restore first.");

        var platform = await PrepareAsync(site, skipsDns, cancellationToken);
        var hasData = await platform.HasDataAsync(cancellationToken);
        if (hasData && Release.Current is null)
        {
            var backup = await ServerBackup.CreateAsync(platform, cancellationToken);
            Console.WriteLine($"Taking over the existing data. It is saved in {backup.Folder}");
        }

        Console.WriteLine("Preparing the databases");
        var known = await platform.FindFailuresAsync(cancellationToken);
        await platform.MigrateAsync(cancellationToken);

        Console.WriteLine("Starting the services");
        await Units.WriteAsync(platform, cancellationToken);
        await platform.RestartAsync(known, cancellationToken);
        if (hasData && site.PictureAddress != site.Shop)
            await platform.RunAsync(Service.AdminWorker, ["resync", "--picture-addresses"], cancellationToken);
        (platform.Site with { PictureAddress = site.Shop }).Save();

        await RegisterAsync(platform);
        await PublishAsync(platform, cancellationToken);
    }

    /// <summary>Checks the server, and provides the programs, the settings, the databases and the broker.</summary>
    public static async Task<InstalledPlatform> PrepareAsync(Site site, bool skipsDns, CancellationToken cancellationToken)
    {
        Console.WriteLine("Checking the system, memory, disk, ports and DNS");
        Preflight.RequireSystem();
        site = site with { Ports = await ServicePorts.ChooseAsync(site, cancellationToken) };
        var settings = InitialSettings.Apply(SettingsFile.Read(), site);
        await Preflight.RunAsync(site, settings, skipsDns, cancellationToken);

        Console.WriteLine($"Copying the programs to {Paths.Programs}");
        var release = await Release.AddAsync(Release.Own.Folder, cancellationToken);
        var isInstalled = Release.Current is not null && Site.Find() is not null;
        if (isInstalled && (release != Release.Current || File.Exists(Paths.UpgradeMarker)))
            await Upgrade.SwitchAsync(release, cancellationToken);

        site.Save();
        settings.Save();
        await PrepareServersAsync(site, settings, cancellationToken);
        var platform = new InstalledPlatform(release, site, settings);
        await platform.PrepareFoldersAsync(cancellationToken);
        return platform;
    }

    /// <summary>Adds the command <c>productplatform</c>. From then on, the platform counts as installed.</summary>
    public static async Task RegisterAsync(InstalledPlatform platform)
    {
        await Files.LinkAsync(Paths.Command, $"{Paths.Current}/server");
        await Files.LinkAsync(Paths.Current, platform.Release.Folder);
    }

    /// <summary>Makes the running services public, makes a backup, and says how to sign in.</summary>
    public static async Task PublishAsync(InstalledPlatform platform, CancellationToken cancellationToken)
    {
        var site = platform.Site;
        await Systemd.RunAsync(["start", .. Units.Timers], cancellationToken);
        if (site.WebServer == WebServer.Caddy)
        {
            Console.WriteLine($"Getting certificates for {site.Host} and {site.AdminHost}");
            await Caddy.PublishAsync(site, cancellationToken);
            await WaitForCertificatesAsync(site, cancellationToken);
        }
        else
        {
            await Caddy.WithdrawAsync(cancellationToken);
            var file = $"{Paths.Configuration}/{site.WebServer.ToString().ToLowerInvariant()}.conf";
            AtomicFile.Write(file, ProxyConfiguration.Create(site));
            Console.WriteLine($"\n{Files.Read(file)}\n{ProxyConfiguration.DescribeSteps(site, file)}\n");
        }

        var link = await platform.RunAsync(Service.AdminWorker, ["invite-superuser", "--email", site.Email], cancellationToken);
        Console.WriteLine("Making a backup");
        await ServerBackup.CreateAsync(platform, cancellationToken);
        if (ServerUnits.FindPublicPorts(site, platform.Settings) is [_, ..] open)
            Console.WriteLine($"Servers that were in use keep their public ports {string.Join(", ", open)}. Close them in a firewall.");

        Console.WriteLine(
            $"""

              Shop       {site.Shop}
              Dashboard  {site.Dashboard}/admin
              Settings   {Paths.Settings}; add a mail server for alerts, and a command that copies the backups
              Status     sudo productplatform status

            {(
                link.Length > 0
                    ? $"Open this link to choose the password of 'admin'. It works once, for 7 days:\n{link}"
                    : $"Sign in at {site.Dashboard}/admin"
            )}
            """
        );
    }

    public static async Task<bool> IsPublishedAsync(Site site, CancellationToken cancellationToken) =>
        await Certificates.FindAsync(site.Host, cancellationToken) is not null;

    private static async Task PrepareServersAsync(Site site, SettingsFile settings, CancellationToken cancellationToken)
    {
        var (hasDatabase, hasBroker) = (LocalDatabase.IsManaged(settings), LocalBroker.IsManaged(settings));
        List<string> packages = site.WebServer == WebServer.Caddy ? [Caddy.Package] : [];
        var databaseUnit = await LocalDatabase.FindUnitAsync(cancellationToken);
        if (hasDatabase && databaseUnit is null)
            LocalDatabase.Restrict();
        if (hasDatabase && databaseUnit is not "mysql.service")
            packages.Add(LocalDatabase.Package);
        if (hasBroker)
        {
            packages.Add(LocalBroker.Package);
            await LocalBroker.RestrictAsync(cancellationToken);
        }

        await Packages.InstallAsync(packages, cancellationToken);

        Console.WriteLine("Creating the accounts of the services");
        if (hasDatabase)
            await LocalDatabase.PrepareAsync(settings, cancellationToken);
        if (hasBroker)
            await LocalBroker.PrepareAsync(settings, cancellationToken);
    }

    private static async Task WaitForCertificatesAsync(Site site, CancellationToken cancellationToken)
    {
        if (await Waiting.UntilSolvedAsync(FindHostWithoutCertificateAsync, CertificateTimeout, cancellationToken) is { } host)
        {
            throw new OperationException(
                $"The services run, but Caddy has no certificate for {host} yet. Check its DNS records, and that the firewalls of this "
                    + "server and of your provider allow the ports 80 and 443. Then repeat the command. The end of 'journalctl --unit caddy':\n"
                    + await Systemd.ReadLogAsync(Caddy.Unit, cancellationToken)
            );
        }

        async Task<string?> FindHostWithoutCertificateAsync() =>
            await Certificates.FindAsync(site.Host, cancellationToken) is null ? site.Host
            : await Certificates.FindAsync(site.AdminHost, cancellationToken) is null ? site.AdminHost
            : null;
    }
}

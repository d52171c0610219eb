using ProductPlatform.Server.Backups;
using ProductPlatform.Server.OffSite;
using ProductPlatform.Server.Platform;
using ProductPlatform.Server.Recovery;
using ProductPlatform.Server.Servers;

namespace ProductPlatform.Server.Installing;

/// <summary>The command <c>install</c>. Each step does only what is missing, so that it can be interrupted and repeated.</summary>
internal static class Installer
{
    private const string CopyAdvice = "to survive the loss of this server, run: sudo productplatform copies set <repository>";

    public static async Task RunAsync(Site site, bool skipsDns, CancellationToken cancellationToken)
    {
        UnfinishedRestore.Refuse();
        await RefuseDamagedDataAsync(cancellationToken);
        site = await Preflight.RunAsync(site, skipsDns, cancellationToken);
        var platform = await SiteChange.FindPublishedAsync(cancellationToken) is { } published
            ? await new SiteChange(published, site).RunAsync(() => ApplyAsync(site, cancellationToken), cancellationToken)
            : await ApplyAsync(site, cancellationToken);
        PrintSummary(platform, await SaveAsync(platform, cancellationToken));
    }

    /// <summary>Checks the server, and provides the programs, the settings, the databases and the broker.</summary>
    public static async Task<InstalledPlatform> PrepareAsync(Site site, bool skipsDns, CancellationToken cancellationToken) =>
        await ProvideAsync(await Preflight.RunAsync(site, skipsDns, cancellationToken), cancellationToken);

    /// <summary>Adds the command <c>productplatform</c>. From then on, the platform counts as installed.</summary>
    public static async Task RegisterAsync(InstalledPlatform platform)
    {
        await Files.LinkAsync(Paths.Command, $"{Paths.Current}/server");
        await Files.LinkAsync(Paths.Current, platform.Release.Folder);
    }

    /// <summary>Makes a backup, makes the running services public, and says how to sign in.</summary>
    public static async Task PublishAsync(InstalledPlatform platform, CancellationToken cancellationToken)
    {
        // The names can lead here much later, and the alerts begin meanwhile.
        var link = await SaveAsync(platform, cancellationToken);
        await ConfigureWebServerAsync(platform.Site, cancellationToken);
        PrintSummary(platform, link);
    }

    public static async Task<bool> IsPublishedAsync(Site site, CancellationToken cancellationToken) =>
        await Certificates.FindAsync(site.Host, cancellationToken) is not null;

    /// <summary>An installed shop whose tables are lost must not silently become an empty one. After <c>uninstall</c>, it can.</summary>
    private static async Task RefuseDamagedDataAsync(CancellationToken cancellationToken)
    {
        var settings = SettingsFile.Read();
        // A restore needs the accounts in the settings, and only this command creates them there.
        if (Site.Find() is null || settings["ConnectionStrings__maindb"] is null || settings["ConnectionStrings__admindb"] is null)
            return;

        var database = await DatabaseCheck.ExamineAsync(settings, readsAllRows: false, cancellationToken);
        var isLost = database.State == DatabaseState.Empty && Release.Current is not null;
        if (isLost || database.State is DatabaseState.DamagedFiles or DatabaseState.DamagedTable)
            throw new OperationException(database.Describe(settings));
    }

    private static async Task<InstalledPlatform> ApplyAsync(Site site, CancellationToken cancellationToken)
    {
        var platform = await ProvideAsync(site, cancellationToken);
        if (Release.Current is null && await platform.HasDataAsync(cancellationToken))
        {
            var backup = await ServerBackup.CreateAsync(platform, cancellationToken);
            Console.WriteLine($"  Taking over the existing data. It is saved in {backup.Folder}");
        }
        else if (Release.Current is null)
        {
            OffSiteSetup.BeginNewShop();
        }

        Progress.Step("Preparing the databases");
        var known = await platform.FindFailuresAsync(cancellationToken);
        await platform.MigrateAsync(cancellationToken);

        Progress.Step("Starting the services");
        await WorkingSettings.ApplyAsync(platform, StartAsync, cancellationToken);
        await RegisterAsync(platform);

        await ConfigureWebServerAsync(site, cancellationToken);
        return platform;

        async Task StartAsync(InstalledPlatform started, CancellationToken token)
        {
            await Units.WriteAsync(started, token);
            await started.RestartAsync(known, token);
        }
    }

    private static async Task<InstalledPlatform> ProvideAsync(Site site, CancellationToken cancellationToken)
    {
        Progress.Step($"Copying the programs to {Paths.Programs}");
        var release = await Release.AddAsync(Release.Own.Folder, cancellationToken);
        var earlier = Site.Find();
        if (Release.Current is not null && earlier is not null && (release != Release.Current || File.Exists(Paths.UpgradeMarker)))
            await Upgrade.SwitchAsync(release, cancellationToken);

        var settings = InitialSettings.Apply(SettingsFile.Read(), site, earlier);
        site.Save();
        settings.Save();
        await PrepareServersAsync(site, settings, cancellationToken);
        var platform = new InstalledPlatform(release, site, settings);
        await InstalledPlatform.CreateUserAsync(cancellationToken);
        await SettingsCheck.RequireValidAsync(platform, cancellationToken);
        await platform.PrepareFoldersAsync(cancellationToken);
        return platform;
    }

    private static async Task PrepareServersAsync(Site site, SettingsFile settings, CancellationToken cancellationToken)
    {
        var (hasDatabase, hasBroker) = (LocalDatabase.IsManaged(settings), LocalBroker.IsManaged(settings));
        List<string> packages = site.WebServer == WebServer.Caddy ? [Caddy.Package] : [];
        var databaseUnit = await LocalDatabase.FindUnitAsync(cancellationToken);
        if (hasDatabase && databaseUnit is null)
        {
            LocalDatabase.Restrict();
            LocalDatabase.SaveMemory();
        }
        if (hasDatabase && databaseUnit is not "mysql.service")
            packages.Add(LocalDatabase.Package);
        if (hasBroker)
        {
            packages.Add(LocalBroker.Package);
            await LocalBroker.RestrictAsync(cancellationToken);
        }

        await Packages.InstallAsync(packages, cancellationToken);

        Progress.Step("Creating the accounts of the services");
        if (hasDatabase)
            await LocalDatabase.PrepareAsync(settings, cancellationToken);
        if (hasBroker)
            await LocalBroker.PrepareAsync(settings, cancellationToken);
    }

    private static async Task ConfigureWebServerAsync(Site site, CancellationToken cancellationToken)
    {
        await Systemd.RunAsync(["start", .. Units.Timers], cancellationToken);
        if (site.WebServer == WebServer.Caddy)
        {
            Progress.Step($"Publishing {site.Host} and {site.AdminHost} with certificates");
            await Caddy.PublishAsync(site, cancellationToken);
            await CaddyCertificates.WaitAsync(site.Email, site.Hosts, cancellationToken);
            return;
        }

        await Caddy.WithdrawAsync(cancellationToken);
        OwnersWebServer.Publish(site);
    }

    /// <returns>The link with which the first administrator chooses a password; empty if one can sign in.</returns>
    private static async Task<string> SaveAsync(InstalledPlatform platform, CancellationToken cancellationToken)
    {
        Progress.Step("Making a backup");
        var link = await platform.RunAsync(Service.AdminWorker, ["invite-superuser", "--email", platform.Site.Email], cancellationToken);
        await ServerBackup.CreateAsync(platform, cancellationToken);
        return link;
    }

    internal static string DescribeAlerts(SettingsFile settings, string email)
    {
        string[] names = ["Smtp__Host", "Server__HeartbeatUrl"];
        return names.Where(name => string.IsNullOrEmpty(settings[name])).ToList() is [_, ..] missing
            ? $"set {string.Join(" and ", missing)} in {Paths.Settings}"
            : $"by mail to {email}, and with a heartbeat";
    }

    private static void PrintSummary(InstalledPlatform platform, string link)
    {
        var site = platform.Site;
        Progress.End();
        if (ServerUnits.FindPublicPorts(site, platform.Settings) is [_, ..] open)
            Console.WriteLine($"Servers that were in use keep their public ports {string.Join(", ", open)}. Close them in a firewall.");

        Console.WriteLine(
            $"""

              Shop       {site.Shop}{DescribeAliases(site.ShopAliases)}
              Dashboard  {site.Dashboard}/admin{DescribeAliases(site.AdminAliases)}
              Status     sudo productplatform status
              Copies     {(OffSiteSettings.Find()?.Keys.Repository ?? CopyAdvice)}
              Alerts     {DescribeAlerts(platform.Settings, site.Email)}
              Steps      {site.Dashboard}/admin/help/server

            {(
                link.Length > 0
                    ? $"Open this link to choose the password of 'admin'. It works once, for 7 days:\n{link}"
                    : $"Sign in at {site.Dashboard}/admin"
            )}
            """
        );

        static string DescribeAliases(IReadOnlyList<string> names) => names is [] ? "" : $" (redirected to it: {string.Join(", ", names)})";
    }
}

using ProductPlatform.Processes.CommandLine;
using ProductPlatform.Server.Servers;

namespace ProductPlatform.Server.Platform;

/// <summary>The systemd units of the platform: four services, their sockets, the nightly backup, and the check that sends alerts.</summary>
internal static class Units
{
    public const string BackupService = "productplatform-backup.service";
    public const string WatchService = "productplatform-watch.service";
    public const string BackupTimer = "productplatform-backup.timer";

    public static readonly IReadOnlyList<string> Timers = [BackupTimer, "productplatform-watch.timer"];

    private const string Heading =
        "# Each installation and upgrade of ProductPlatform writes this file. To change it, use 'systemctl edit'.";

    public static string GetName(Service service) => $"productplatform-{service.Name}.service";

    /// <summary>Writes and enables the units of a release, with its settings, which must be checked. It doesn't restart anything.</summary>
    public static async Task WriteAsync(InstalledPlatform platform, CancellationToken cancellationToken)
    {
        AppliedSettings.Save(platform.Settings);
        foreach (var (name, text) in Create(platform))
            Write(Paths.Units, name, text);
        await ServerUnits.KeepRunningAsync(platform.Site, platform.Settings, cancellationToken);
        await Systemd.ReloadAsync(cancellationToken);
        await Systemd.RunAsync(["enable", .. Service.All.Select(GetName), .. Timers], cancellationToken);
        // A running service gets its socket with the next restart. Requests can already wait in it.
        foreach (var service in SocketUnit.ListServices(platform.Site))
            await Systemd.RunAsync(["start", SocketUnit.GetName(service)], cancellationToken);
    }

    /// <summary>Writes only the four services, for an operator who has their own servers, proxy and backups.</summary>
    public static void WriteServices(Release release, string folder, string settingsFile)
    {
        var unit = new ServiceUnit(release, ServiceUnit.DefaultPorts)
        {
            SettingsFile = settingsFile,
            CommandPrefix = $"sudo {PrintedCommands.Quote($"{release.Folder}/productplatform")} --production",
            MigratesAtStart = true,
            AllowsCapabilities = true,
        };
        foreach (var service in Service.All)
            Write(folder, GetName(service), unit.Create(service));
    }

    public static async Task DeleteAsync(InstalledPlatform platform, CancellationToken cancellationToken)
    {
        // The sockets stay after a change to another web server.
        var names = Create(platform)
            .Keys.Union([SocketUnit.OwnerName, .. Service.All.Select(SocketUnit.GetName)])
            .Where(name => File.Exists($"{Paths.Units}/{name}"))
            .ToList();
        if (names.Count > 0)
            await Systemd.RunAsync(["disable", "--now", .. names], cancellationToken);
        foreach (var name in names)
            File.Delete($"{Paths.Units}/{name}");
        foreach (var unit in await ServerUnits.ListAsync(platform.Site, platform.Settings, cancellationToken))
            Systemd.DeleteDropIn(unit);
        await Systemd.ReloadAsync(cancellationToken);
    }

    private static void Write(string folder, string name, string text) =>
        AtomicFile.Write(Path.Combine(folder, name), $"{Heading}\n{text}\n");

    private static Dictionary<string, string> Create(InstalledPlatform platform)
    {
        var units = Service.All.ToDictionary(GetName, platform.Unit.Create);
        foreach (var service in SocketUnit.ListServices(platform.Site))
        {
            units[SocketUnit.GetName(service)] = SocketUnit.Create(service);
            units[SocketUnit.OwnerName] = SocketUnit.Owner;
        }

        units[BackupService] = $"""
            [Unit]
            Description=ProductPlatform backup
            After={GetName(Service.AdminWorker)} {GetName(Service.MainWorker)}

            [Service]
            Type=oneshot
            # With the user, the owner's copy command has the home folder and the SSH keys of root.
            User=root
            ExecStart={platform.Release.Launcher} backup
            Nice=10
            IOSchedulingPriority=7
            """;
        units[BackupTimer] = CreateTimer("nightly backup", "OnCalendar=03:00\nRandomizedDelaySec=30min\nPersistent=yes");
        units[WatchService] = $"""
            [Unit]
            Description=ProductPlatform alerts

            [Service]
            Type=oneshot
            ExecStart={platform.Release.Launcher} watch
            TimeoutStartSec=5min
            # The journal gets the output, but not systemd's two lines for each run.
            SyslogLevel=notice
            LogLevelMax=notice
            """;
        units[Timers[1]] = CreateTimer("check for alerts", "OnActiveSec=1min\nOnUnitActiveSec=1min\nAccuracySec=5s");
        return units;
    }

    private static string CreateTimer(string description, string schedule) =>
        $"""
            [Unit]
            Description=ProductPlatform {description}

            [Timer]
            {schedule}

            [Install]
            WantedBy=timers.target
            """;
}

using ProductPlatform.Server.Servers;

namespace ProductPlatform.Server.Platform;

/// <summary>The systemd units of the platform: four services, the nightly backup, and the check that sends alerts.</summary>
internal static class Units
{
    public const string BackupTimer = "productplatform-backup.timer";

    public static readonly IReadOnlyList<string> Timers = [BackupTimer, "productplatform-watch.timer"];

    private const string Heading = "# 'productplatform install' and 'upgrade' write this file. To change it, use 'systemctl edit'.";

    public static string GetName(Service service) => $"productplatform-{service.Name}.service";

    /// <summary>Writes and enables the units of a release. It doesn't restart anything.</summary>
    public static async Task WriteAsync(InstalledPlatform platform, CancellationToken cancellationToken)
    {
        foreach (var (name, text) in Create(platform))
            AtomicFile.Write($"{Paths.Units}/{name}", $"{Heading}\n{text}\n");
        await ServerUnits.KeepRunningAsync(platform.Site, platform.Settings, cancellationToken);
        await Systemd.ReloadAsync(cancellationToken);
        await Systemd.RunAsync(["enable", .. Service.All.Select(GetName), .. Timers], cancellationToken);
    }

    public static async Task DeleteAsync(InstalledPlatform platform, CancellationToken cancellationToken)
    {
        var names = Create(platform).Keys.Where(name => File.Exists($"{Paths.Units}/{name}")).ToList();
        if (names.Count > 0)
            await Systemd.RunAsync(["disable", "--now", .. names], cancellationToken);
        foreach (var name in names)
            File.Delete($"{Paths.Units}/{name}");
        foreach (var unit in await ServerUnits.ListAsync(platform.Site, platform.Settings, cancellationToken))
            Systemd.DeleteDropIn(unit);
        await Systemd.ReloadAsync(cancellationToken);
    }

    private static Dictionary<string, string> Create(InstalledPlatform platform)
    {
        var units = Service.All.ToDictionary(GetName, service => CreateService(platform, service));
        units["productplatform-backup.service"] = $"""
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
        units["productplatform-watch.service"] = $"""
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

    /// <summary>The services don't migrate at their start, so that the previous version can start with a newer schema.</summary>
    private static string CreateService(InstalledPlatform platform, Service service) =>
        $"""
            [Unit]
            Description=ProductPlatform {service.Name}
            After=network-online.target mysql.service mariadb.service rabbitmq-server.service
            Wants=network-online.target
            RequiresMountsFor={QuotePictures(platform)}
            StartLimitIntervalSec=0
            {(service == Service.MainWorker ? "" : $"ConditionPathExists=!{Paths.RestoreMarker}\n")}
            [Service]
            User={InstalledPlatform.User}
            EnvironmentFile={Paths.Settings}
            UnsetEnvironment={ServerOptions.CopyVariable}
            Environment=ASPNETCORE_URLS={platform.Site.GetLocalAddress(service)}
            Environment={string.Join(' ', platform.Defaults.Select(variable => $"{variable.Key}={variable.Value}"))}
            # Large uploads go to the disk. /tmp can be in memory.
            Environment=ASPNETCORE_TEMP=/var/tmp
            # Save memory. Otherwise, .NET sizes its young generation by the processor's cache, and libc keeps a heap for each thread.
            Environment=DOTNET_GCgen0size=0x1000000 DOTNET_GCConserveMemory=5 MALLOC_ARENA_MAX=2
            WorkingDirectory={Path.GetDirectoryName(platform.Release.GetProgram(service))}
            ExecStart={platform.Release.GetProgram(service)}
            StateDirectory=productplatform
            Restart=always
            RestartSec=2
            TimeoutStopSec=30
            CapabilityBoundingSet=
            NoNewPrivileges=yes
            ProtectSystem=strict
            ReadWritePaths={QuotePictures(platform)}
            PrivateTmp=yes

            [Install]
            WantedBy=multi-user.target
            """;

    private static string QuotePictures(InstalledPlatform platform) =>
        platform.PictureFolder is { } folder && !folder.StartsWith($"{Paths.Home}/", StringComparison.Ordinal)
            ? $"\"{folder.Replace("%", "%%", StringComparison.Ordinal)}\""
            : Paths.Home;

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

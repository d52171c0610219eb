using ProductPlatform.Processes.CommandLine;

namespace ProductPlatform.Server.Platform;

/// <summary>The text of the systemd unit of a service, for <c>install</c> and for <c>./productplatform --production</c>.</summary>
/// <param name="Ports">The loopback port of each service, by its name.</param>
internal sealed record ServiceUnit(Release Release, IReadOnlyDictionary<string, int> Ports)
{
    /// <summary>The services that send webhooks and mails run this command before their first start after a boot.</summary>
    public const string SuccessorCommand = "find-successor";

    public static IReadOnlyDictionary<string, int> DefaultPorts { get; } =
        new Dictionary<string, int>
        {
            [Service.AdminApi.Name] = 8000,
            [Service.AdminWorker.Name] = 8001,
            [Service.MainApi.Name] = 5000,
            [Service.MainWorker.Name] = 5001,
        };

    public string SettingsFile { get; init; } = Paths.AppliedSettings;

    /// <summary>Whether <c>install</c> has set up the server. It then checks the settings and itself.</summary>
    public bool IsOfInstallation { get; init; }

    /// <summary>The services can write only to this folder and to <see cref="Paths.Home"/>.</summary>
    public string? PictureFolder { get; init; }

    /// <summary>
    /// Whether each start migrates the database first. The services of <c>install</c> don't, so that the previous version can start with a
    /// newer schema.
    /// </summary>
    public bool MigratesAtStart { get; init; }

    /// <summary>Whether a drop-in can grant a capability, for example for a port below 1024.</summary>
    public bool AllowsCapabilities { get; init; }

    /// <summary>The words before the name of a worker in the commands that the services print.</summary>
    public string CommandPrefix { get; init; } = PrintedCommands.ServerPrefix;

    /// <summary>The services that also listen on a <see cref="SocketUnit"/>.</summary>
    public IReadOnlyList<Service> WithSocket { get; init; } = [];

    /// <summary>The variables of all services. The settings file can replace them.</summary>
    public IReadOnlyDictionary<string, string> Defaults =>
        new Dictionary<string, string>
        {
            ["DOTNET_ROOT"] = Release.Runtime,
            [PrintedCommands.PrefixVariable] = CommandPrefix,
            ["services__admin_api__http__0"] = GetAddress(Service.AdminApi),
            ["services__main_worker__http__0"] = GetAddress(Service.MainWorker),
        };

    private string WritableFolder =>
        PictureFolder is { } folder && !folder.StartsWith($"{Paths.Home}/", StringComparison.Ordinal) ? Quote(folder) : Paths.Home;

    /// <summary>With the prefixes - and +, the check runs as root, and the service starts even if the check fails.</summary>
    private string InstallationLines =>
        $"""
            Environment=ServerReport__File={Paths.Report}
            TimeoutStartSec=5min
            ExecStartPre=-+/bin/sh -c 'cmp --silent {Paths.Settings} {SettingsFile} || exec {Release.Launcher} {AppliedSettings.Command}'

            """;

    private string SendingLines =>
        $"""
            Environment=Sending__HoldFile={Paths.Replaced}
            ExecStartPre=-+/bin/sh -c 'test -e {Paths.SuccessorCheck} || test ! -e {Paths.OffSiteSettings} || exec {Release.Launcher} {SuccessorCommand}'

            """;

    public string Create(Service service) =>
        $"""
            [Unit]
            Description=ProductPlatform {service.Name}
            After=network-online.target remote-fs.target mysql.service mariadb.service rabbitmq-server.service
            Wants=network-online.target
            RequiresMountsFor={WritableFolder}
            StartLimitIntervalSec=0
            {(service == Service.MainWorker ? "" : $"ConditionPathExists=!{Paths.RestoreMarker}\n")}
            [Service]
            User={InstalledPlatform.User}
            EnvironmentFile={Escape(SettingsFile)}
            UnsetEnvironment={string.Join(' ', ServerOptions.PrivateVariables)}
            Environment=ASPNETCORE_URLS={GetAddress(service)}
            Environment={string.Join(' ', Defaults.Select(variable => Quote($"{variable.Key}={variable.Value}")))}
            # Large uploads go to the disk. /tmp can be in memory.
            Environment=ASPNETCORE_TEMP=/var/tmp
            # Save memory. Otherwise, .NET sizes its young generation by the processor's cache, and libc keeps a heap for each thread.
            Environment={RuntimeSettings.Heap}
            # Otherwise, .NET keeps its compiler's buffers, compiles methods again that only the start uses, and profiles the first load.
            Environment={RuntimeSettings.Compiler}
            WorkingDirectory={Escape(Path.GetDirectoryName(Release.GetProgram(service))!)}
            {CreateChecks(service)}{CreateMigration(service)}ExecStart={Quote(Release.GetProgram(service))}
            {(WithSocket.Contains(service) ? $"Sockets={SocketUnit.GetName(service)}\n" : "")}StateDirectory=productplatform
            Restart=always
            RestartSec=2
            TimeoutStopSec=30
            {(AllowsCapabilities ? "" : "CapabilityBoundingSet=\n")}NoNewPrivileges=yes
            ProtectSystem=strict
            ReadWritePaths={WritableFolder}
            PrivateTmp=yes

            [Install]
            WantedBy=multi-user.target
            """;

    /// <summary>In a unit, a percent sign begins a placeholder.</summary>
    private static string Escape(string text) => text.Replace("%", "%%", StringComparison.Ordinal);

    private static string Quote(string text) => $"\"{Escape(text)}\"";

    private string GetAddress(Service service) => Site.GetLocalAddress(Ports[service.Name]);

    private static bool IsOfAdmin(Service service) => service == Service.AdminApi || service == Service.AdminWorker;

    private string CreateChecks(Service service) => IsOfInstallation ? InstallationLines + (IsOfAdmin(service) ? SendingLines : "") : "";

    private string CreateMigration(Service service)
    {
        var worker = IsOfAdmin(service) ? Service.AdminWorker : Service.MainWorker;
        return MigratesAtStart ? $"TimeoutStartSec=30min\nExecStartPre={Quote(Release.GetProgram(worker))} migrate\n" : "";
    }
}

using CliWrap;
using ProductPlatform.AppHost.Commands;
using ProductPlatform.AppHost.Storage;
using ProductPlatform.Operations.Backups;
using ProductPlatform.Processes.CommandLine;
using ProductPlatform.ServiceDefaults;

namespace ProductPlatform.AppHost.Backups;

/// <summary>The data of a data directory, for a backup or a restore. The services that a restore needs run as child processes.</summary>
internal sealed class LocalPlatform : IPlatform, IAsyncDisposable
{
    private static readonly Dictionary<Service, IProjectMetadata> Programs = new()
    {
        [Service.AdminApi] = new Projects.Admin_Api(),
        [Service.AdminWorker] = new Projects.Admin_Worker(),
        [Service.MainApi] = new Projects.Main_Api(),
        [Service.MainWorker] = new Projects.Main_Worker(),
    };

    private readonly Func<Service, IReadOnlyList<WorkerSetting>> _getSettings;
    private readonly TemporaryServers? _servers;
    private readonly ChildServices _services;

    private LocalPlatform(string folder, Func<Service, IReadOnlyList<WorkerSetting>> getSettings, TemporaryServers? servers)
    {
        Folder = folder;
        _getSettings = getSettings;
        _servers = servers;
        _services = new ChildServices(GetProgram);
    }

    public string Folder { get; }

    public string? PictureFolder =>
        Read(Service.AdminWorker, "Pictures__Bucket") is null ? Read(Service.AdminWorker, "Pictures__Folder") : null;

    public string Version => PlatformVersion.Text;

    public IReadOnlyList<string> FurtherDatabases => DatabaseList.Read(Folder);

    public string AdminCommand => $"{CommandPrefix} admin-worker";

    /// <summary>The folder of the backups, if the operator has named one.</summary>
    public string? BackupFolder { get; set; }

    public string RepairCommand =>
        BackupFolder is null ? $"{CommandPrefix} repair" : $"{CommandPrefix} repair {PrintedCommands.Quote(BackupFolder)}";

    public string RestoreMarker => Path.Combine(Folder, Installation.RestoreMarker);

    private string CommandPrefix => Read(Service.AdminWorker, PrintedCommands.PrefixVariable) ?? "./run";

    /// <summary>Returns null if no platform runs with the folder.</summary>
    public static async Task<LocalPlatform?> FindRunningAsync(string folder) =>
        await WorkerSettings.ReadAsync(folder, Service.AdminWorker.Name) is { } admin
        && await WorkerSettings.ReadAsync(folder, Service.MainWorker.Name) is { } main
            ? new LocalPlatform(folder, service => service == Service.AdminWorker ? admin : main, servers: null)
            : null;

    /// <summary>Starts only the database server and the broker. They stop when the result is disposed.</summary>
    /// <param name="further">The databases that a restore needs, in addition to those of the latest start.</param>
    public static async Task<LocalPlatform> StartServersAsync(
        IDistributedApplicationBuilder builder,
        string folder,
        IEnumerable<string> further,
        CancellationToken cancellationToken
    )
    {
        var servers = await TemporaryServers.StartAsync(builder, folder, further, cancellationToken);
        return new LocalPlatform(folder, servers.GetSettings, servers);
    }

    public Command GetProgram(Service service) => GetProgram(Programs[service], _getSettings(service));

    /// <summary>The worker knows its queues. During a restore, the settings of Main.Worker have the connection strings of all services.</summary>
    public Command? GetQueuePurge(SavedDatabase further) =>
        OwnWorker.List(Folder).Find(worker => worker.Name == further.Owner) is { } owner
            ? GetProgram(owner, _getSettings(Service.MainWorker)).WithArguments(["database", "purge"])
            : null;

    public Task StartAsync(IReadOnlyList<Service> services, CancellationToken cancellationToken) =>
        _services.StartAsync(services, cancellationToken);

    /// <summary>No other services than those of <see cref="StartAsync"/> run during a restore.</summary>
    public Task StopAsync(CancellationToken cancellationToken) => _services.StopAsync();

    public async ValueTask DisposeAsync()
    {
        await _services.DisposeAsync();
        if (_servers is not null)
            await _servers.DisposeAsync();
    }

    private static Command GetProgram(IProjectMetadata project, IReadOnlyList<WorkerSetting> settings)
    {
        var program = ProjectProgram.Find(project)
            ?? throw new OperationException($"{project.ProjectPath} is not built. Start ./run once with this project.");
        var variables = WorkerCommand.Combine(settings, WorkerCommand.ReadVariables());
        return Cli.Wrap(program.Command).WithWorkingDirectory(program.WorkingDirectory).WithEnvironmentVariables(variables);
    }

    private string? Read(Service service, string variable) =>
        _getSettings(service).FirstOrDefault(setting => setting.Name == variable)?.Value is { Length: > 0 } value ? value : null;
}

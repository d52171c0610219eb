using CliWrap;
using ProductPlatform.AppHost.Commands;
using ProductPlatform.AppHost.Storage;
using ProductPlatform.Processes.CommandLine;
using ProductPlatform.ServiceDefaults;

namespace ProductPlatform.AppHost.Backups;

/// <summary>The data of a data directory, for a backup or a restore. The services that a restore needs run as child processes.</summary>
internal sealed class LocalPlatform : IPlatform, IAsyncDisposable
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(3);

    private static readonly Dictionary<Service, IProjectMetadata> Programs = new()
    {
        [Service.AdminApi] = new Projects.Admin_Api(),
        [Service.AdminWorker] = new Projects.Admin_Worker(),
        [Service.MainApi] = new Projects.Main_Api(),
        [Service.MainWorker] = new Projects.Main_Worker(),
    };

    private readonly Func<Service, IReadOnlyList<WorkerSetting>> _getSettings;
    private readonly TemporaryServers? _servers;
    private readonly Dictionary<Service, Task> _running = [];
    private CancellationTokenSource _stop = new();

    private LocalPlatform(string folder, Func<Service, IReadOnlyList<WorkerSetting>> getSettings, TemporaryServers? servers)
    {
        Folder = folder;
        _getSettings = getSettings;
        _servers = servers;
    }

    public string Folder { get; }

    public string? PictureFolder =>
        Read(Service.AdminWorker, "Pictures__Bucket") is null ? Read(Service.AdminWorker, "Pictures__Folder") : null;

    public string Version => PlatformVersion.Text;

    public string CommandPrefix => Read(Service.AdminWorker, PrintedCommands.PrefixVariable) ?? "./run";

    public string RestoreMarker => Path.Combine(Folder, Installation.RestoreMarker);

    /// <summary>Returns null if no platform runs with the folder.</summary>
    public static async Task<LocalPlatform?> FindRunningAsync(string folder) =>
        await WorkerSettings.ReadAsync(folder, Service.AdminWorker.Name) is { } admin
        && await WorkerSettings.ReadAsync(folder, Service.MainWorker.Name) is { } main
            ? new LocalPlatform(folder, service => service == Service.AdminWorker ? admin : main, servers: null)
            : null;

    /// <summary>Starts only the database server and the broker. They stop when the result is disposed.</summary>
    public static async Task<LocalPlatform> StartServersAsync(
        IDistributedApplicationBuilder builder,
        string folder,
        CancellationToken cancellationToken
    )
    {
        var servers = await TemporaryServers.StartAsync(builder, folder, cancellationToken);
        return new LocalPlatform(folder, servers.GetSettings, servers);
    }

    public Command GetProgram(Service service)
    {
        var program = ProjectProgram.Find(Programs[service])
            ?? throw new OperationException($"{service.Program} is not built. Start ./run once.");
        var variables = WorkerCommand.Combine(_getSettings(service), WorkerCommand.ReadVariables());
        return Cli.Wrap(program.Command).WithWorkingDirectory(program.WorkingDirectory).WithEnvironmentVariables(variables);
    }

    public async Task StartAsync(IReadOnlyList<Service> services, CancellationToken cancellationToken)
    {
        foreach (var service in services.Except(_running.Keys).ToList())
            _running[service] = GetProgram(service).RunAsync(_stop.Token);

        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        var started = TimeProvider.System.GetTimestamp();
        foreach (var (service, program) in _running)
        {
            while (!await IsHealthyAsync(http, Read(service, "ASPNETCORE_URLS")!, cancellationToken))
            {
                if (program.IsCompleted || TimeProvider.System.GetElapsedTime(started) > StartTimeout)
                    throw new OperationException($"{service.Program} doesn't start. {program.Exception?.InnerException?.Message}");
                await Task.Delay(TimeSpan.FromMilliseconds(200), cancellationToken);
            }
        }
    }

    /// <summary>Kills the services of <see cref="StartAsync"/>, which lose nothing by it. No others run during a restore.</summary>
    public async Task StopAsync(CancellationToken cancellationToken)
    {
        await _stop.CancelAsync();
        await Task.WhenAll(_running.Values).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _running.Clear();
        _stop.Dispose();
        _stop = new CancellationTokenSource();
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync(CancellationToken.None);
        _stop.Dispose();
        if (_servers is not null)
            await _servers.DisposeAsync();
    }

    private static async Task<bool> IsHealthyAsync(HttpClient http, string address, CancellationToken cancellationToken)
    {
        try
        {
            using var response = await http.GetAsync($"{address}/health", cancellationToken);
            return response.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    private string? Read(Service service, string variable) =>
        _getSettings(service).FirstOrDefault(setting => setting.Name == variable)?.Value is { Length: > 0 } value ? value : null;
}

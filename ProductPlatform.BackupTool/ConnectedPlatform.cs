using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using CliWrap;
using Microsoft.Extensions.Configuration;
using ProductPlatform.ServiceDefaults;

namespace ProductPlatform.BackupTool;

/// <summary>
/// An installation whose services run elsewhere, such as in other containers. The workers beside this program do all work on its data.
/// During a restore, they also take the place of the stopped services, and their relays that of the APIs.
/// </summary>
internal sealed class ConnectedPlatform : IPlatform, IAsyncDisposable
{
    /// <summary>These would give both workers the same database, or all processes the same port.</summary>
    private static readonly string[] RemovedVariables =
    [
        "SQL_HOST",
        "SQL_PORT",
        "SQL_USER",
        "SQL_PASSWORD",
        "SQL_DATABASE",
        "HTTP_PORTS",
        "ASPNETCORE_HTTP_PORTS",
        "Management__Port",
        "OTEL_EXPORTER_OTLP_ENDPOINT",
    ];

    private readonly IConfiguration _settings;
    private readonly ChildServices _services;
    private readonly DirectoryInfo _temporary = Directory.CreateTempSubdirectory("productplatform-backup-");
    private readonly string _internalSecret = RandomNumberGenerator.GetHexString(32);
    private readonly Dictionary<Service, string> _addresses = ChooseAddresses();

    public ConnectedPlatform(IConfiguration settings)
    {
        _settings = settings;
        _services = new ChildServices(service =>
            service == Service.AdminApi || service == Service.MainApi ? GetProgram(service).WithArguments("relay") : GetProgram(service)
        );
    }

    public string Version => PlatformVersion.Text;

    public string? PictureFolder =>
        this["Pictures:Bucket"] is null && this["Pictures:Folder"] is { } folder ? Path.GetFullPath(folder) : null;

    /// <summary>A container keeps no files, so <see cref="RestoreProgress.RecoverAsync"/> creates the marker from the databases.</summary>
    public string RestoreMarker => Path.Combine(_temporary.FullName, "restore-unfinished");

    public IReadOnlyList<string> FurtherDatabases =>
        SavedDatabase.FindFurther(
            _settings
                .GetSection("ConnectionStrings")
                .GetChildren()
                .Where(entry => !string.IsNullOrEmpty(entry.Value))
                .Select(entry => entry.Key)
        );

    public string AdminCommand => this["Backup:AdminCommand"] ?? "Admin.Worker";

    public string RepairCommand => this["Backup:RepairCommand"] ?? "deploy/backup repair <folder of the backups>";

    /// <summary>Returns a setting; null if it is missing or empty.</summary>
    public string? this[string key] => _settings[key] is { Length: > 0 } value ? value : null;

    /// <summary>Reads the sources that the services have: variables, and files with secrets.</summary>
    public static IConfiguration ReadSettings()
    {
        var secrets = Environment.GetEnvironmentVariable("Secrets__Directory") is { Length: > 0 } folder ? folder : "/run/secrets";
        return new ConfigurationBuilder().AddEnvironmentVariables().AddKeyPerFile(Path.GetFullPath(secrets), optional: true).Build();
    }

    public Command GetProgram(Service service)
    {
        var isAdmin = service == Service.AdminApi || service == Service.AdminWorker;
        var worker = isAdmin ? Service.AdminWorker : Service.MainWorker;
        Dictionary<string, string?> variables = new()
        {
            // In Development, the migration would add sample data to a backup without products.
            ["ASPNETCORE_ENVIRONMENT"] = "Production",
            ["DOTNET_ENVIRONMENT"] = "Production",
            ["ASPNETCORE_CONTENTROOT"] = AppContext.BaseDirectory,
            ["SECRET_NAME"] = "",
            ["no_proxy"] = $"{IPAddress.Loopback}",
            ["Internal__Secret"] = _internalSecret,
            ["Pictures__Folder"] = PictureFolder ?? _temporary.FullName,
            ["services__main-worker__http__0"] = _addresses[Service.MainWorker],
            [ChildServices.AddressVariable] = _addresses[service],
        };
        // Each service can have its own account on the broker.
        if (this[isAdmin ? "ConnectionStrings:admin-messaging" : "ConnectionStrings:main-messaging"] is { } broker)
            variables["ConnectionStrings__messaging"] = broker;
        foreach (var name in RemovedVariables)
            variables[name] = null;

        var program = Path.Combine(AppContext.BaseDirectory, OperatingSystem.IsWindows() ? $"{worker.Program}.exe" : worker.Program);
        return Cli.Wrap(program).WithEnvironmentVariables(variables);
    }

    /// <summary>
    /// The program of the service is in another image, and AMQP can't list queues. So <c>Backup:Queues</c> names those of the broker, and
    /// Main.Worker empties the service's with that service's account. Dead letters stay, as those of the platform do.
    /// </summary>
    public Command? GetQueuePurge(SavedDatabase further)
    {
        var owner = further.Owner;
        string[] options =
        [
            .. from queue in (this["Backup:Queues"] ?? "").Split([' ', ',', '\r', '\n'])
            where queue.Split('.')[0] == owner && queue != $"{owner}.dead"
            select $"--queue={queue}",
        ];
        if (options is [])
            return null;

        var broker = this[$"ConnectionStrings:{owner}-messaging"]
            ?? this["ConnectionStrings:messaging"]
            ?? throw new OperationException(
                $"The queues of {owner} can't be emptied. Set ConnectionStrings__{owner}-messaging for the backup."
            );
        var purge = further.GetCommand(this, ["purge", .. options]);
        return purge.WithEnvironmentVariables(
            new Dictionary<string, string?>(purge.EnvironmentVariables) { ["ConnectionStrings__messaging"] = broker }
        );
    }

    public Task StartAsync(IReadOnlyList<Service> services, CancellationToken cancellationToken) =>
        _services.StartAsync(services, cancellationToken);

    public Task StopAsync(CancellationToken cancellationToken) => _services.StopAsync();

    public async ValueTask DisposeAsync()
    {
        await _services.DisposeAsync();
        _temporary.Delete(recursive: true);
    }

    /// <summary>All ports are open at the same time, so that they differ.</summary>
    private static Dictionary<Service, string> ChooseAddresses()
    {
        var listeners = Service.All.ToDictionary(service => service, _ => new TcpListener(IPAddress.Loopback, port: 0));
        try
        {
            foreach (var listener in listeners.Values)
                listener.Start();
            return listeners.ToDictionary(pair => pair.Key, pair => $"http://{pair.Value.LocalEndpoint}");
        }
        finally
        {
            foreach (var listener in listeners.Values)
                listener.Dispose();
        }
    }
}

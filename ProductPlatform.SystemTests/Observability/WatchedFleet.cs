using System.Globalization;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Aspire.Hosting;
using CliWrap;
using MySqlConnector;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;
using RabbitMQ.Client;

namespace ProductPlatform.SystemTests.Observability;

/// <summary>
/// Runs the four services in Production with a separate metrics port, MySQL with its exporter, RabbitMQ with its plugin, and Prometheus
/// with the configuration of deploy/observability. Only addresses and intervals differ.
/// </summary>
public sealed class WatchedFleet : IAsyncLifetime
{
    /// <summary>Each service gets the addresses of those before it.</summary>
    private static readonly string[] Projects = ["Main.Worker", "Admin.Api", "Admin.Worker", "Main.Api"];

    private readonly string _directory = Directory.CreateTempSubdirectory("productplatform-watched-").FullName;
    private readonly List<ChildProcess> _programs = [];
    private readonly Dictionary<string, ServiceProcess> _services = [];

    /// <summary>The metrics ports by the host names in the configuration.</summary>
    private readonly Dictionary<string, int> _ports = new[]
    {
        "admin-api",
        "admin-worker",
        "main-api",
        "main-worker",
        "messaging",
        "mysqld-exporter",
    }.ToDictionary(name => name, _ => LoopbackPort.Find());

    private ServerPair _servers = null!;
    private Scenario _scenario = null!;

    internal static string Folder => Path.Combine(Repository.Root, "deploy", "observability");

    internal PrometheusServer Prometheus { get; private set; } = null!;

    /// <summary>The URLs of the shop and of Admin.</summary>
    internal (string Shop, string Admin) Addresses => (_services["main-api"].Url, _services["admin-api"].Url);

    public async Task InitializeAsync()
    {
        Requires.Program("prometheus");
        Requires.Program("prometheus-mysqld-exporter");
        var plugins = Path.Combine(_directory, "enabled_plugins");
        await File.WriteAllTextAsync(plugins, "[rabbitmq_prometheus].\n");
        var advanced = Path.Combine(_directory, "advanced.config");
        await File.WriteAllTextAsync(
            advanced,
            $$"""[{rabbitmq_prometheus, [{tcp_config, [{ip, "127.0.0.1"}, {port, {{_ports["messaging"]}}}]}]}]."""
        );
        _servers = await ServerPair.StartAsync(
            directory: null,
            _ => { },
            broker =>
                broker.WithEnvironment("RABBITMQ_ENABLED_PLUGINS_FILE", plugins).WithEnvironment("RABBITMQ_ADVANCED_CONFIG_FILE", advanced)
        );
        _scenario = await Scenario.CreateAsync(_servers);
        await StartServicesAsync();
        StartExporter();
        Prometheus = new PrometheusServer(_ports, text => text.Replace("interval: 15s", "interval: 3s", StringComparison.Ordinal));
        await Prometheus.WaitForTargetsAsync();
        await UseAsync();
    }

    public async Task DisposeAsync()
    {
        await Task.WhenAll(_services.Values.Select(service => service.DisposeAsync().AsTask()));
        if (Prometheus is not null)
            await Prometheus.DisposeAsync();
        foreach (var program in _programs)
            await program.DisposeAsync();
        if (_scenario is not null)
            await _scenario.DisposeAsync();
        if (_servers is not null)
            await _servers.DisposeAsync();
        Directory.Delete(_directory, recursive: true);
    }

    private async Task StartServicesAsync()
    {
        var settings = new Dictionary<string, string?>
        {
            ["ASPNETCORE_ENVIRONMENT"] = "Production",
            ["SECRET_NAME"] = "",
            ["ConnectionStrings__admindb"] = _scenario.AdminDatabase,
            ["ConnectionStrings__maindb"] = _scenario.MainDatabase,
            ["ConnectionStrings__messaging"] = _scenario.Broker,
            ["Internal__Secret"] = Scenario.InternalSecret,
            ["Api__AnonymousWrites"] = "true",
            ["DataProtection__CertificateFile"] = NewCertificate(),
        };
        await using (var data = new ServiceProcess("Admin.Worker", [.. settings, new("DOTNET_ENVIRONMENT", "Development")], "demo-data"))
            Assert.True(await data.WaitForExitAsync() == 0, data.Output);
        foreach (var project in Projects)
        {
            var name = project.ToLowerInvariant().Replace('.', '-');
            settings["Management__Port"] = _ports[name].ToString(CultureInfo.InvariantCulture);
            _services[name] = new ServiceProcess(project, [.. settings]);
            settings[$"services__{name}__http__0"] = _services[name].Url;
        }

        await Task.WhenAll(_services.Values.Select(service => service.WaitUntilAliveAsync()));
    }

    private string NewCertificate()
    {
        using var key = RSA.Create();
        var request = new CertificateRequest("CN=keys", key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
        using var certificate = request.CreateSelfSigned(DateTimeOffset.UtcNow, DateTimeOffset.UtcNow.AddDays(30));
        var file = Path.Combine(_directory, "keys.pem");
        File.WriteAllText(file, $"{certificate.ExportCertificatePem()}\n{key.ExportPkcs8PrivateKeyPem()}");
        return file;
    }

    private void StartExporter()
    {
        var server = new MySqlConnectionStringBuilder(_servers.MySqlConnectionString);
        Start(
            Cli.Wrap("prometheus-mysqld-exporter")
                .WithArguments([$"--web.listen-address=127.0.0.1:{_ports["mysqld-exporter"]}", "--log.level=error"])
                .WithEnvironmentVariables(
                    new Dictionary<string, string?>
                    {
                        ["DATA_SOURCE_NAME"] = $"{server.UserID}:{server.Password}@tcp({server.Server}:{server.Port})/",
                    }
                )
        );
    }

    private void Start(Command program) => _programs.Add(new ChildProcess(program));

    /// <summary>Creates data for all metrics: products, likes, a rejected sign-in, a dead letter and a lost connection.</summary>
    private async Task UseAsync()
    {
        var admin = _services["admin-api"];
        Assert.Contains(
            "201",
            await admin.RequestAsync(HttpMethod.Post, "/api/products", """{"title":"Kettle","image":"k"}"""),
            StringComparison.Ordinal
        );
        Assert.Contains("404", await admin.RequestAsync(HttpMethod.Get, "/api/products/0"), StringComparison.Ordinal);
        using (var visitor = new Visitor(new Uri(admin.Url)))
            Assert.Null(await visitor.SignInAsync("admin", "a guess"));
        await using var channel = await _scenario.OpenChannelAsync();
        await channel.BasicPublishAsync("", "main", "poison"u8.ToArray());
        await Eventually.IsTrueAsync(
            async () =>
                (await _services["main-api"].RequestAsync(HttpMethod.Post, "/flask/api/products/1/like")).Contains(
                    "success",
                    StringComparison.Ordinal
                ),
            "a like is stored"
        );
        await Eventually.IsTrueAsync(
            () => Prometheus.HasAsync("messaging_dead_lettered_total > 0"),
            "the invalid message is a dead letter"
        );
        await LoseConnectionsAsync();
    }

    /// <summary>Returns when each service has noticed the loss, and both APIs are healthy again.</summary>
    private async Task LoseConnectionsAsync()
    {
        await _servers.RabbitMqCtlAsync("close_all_connections", "--global", "to be started again");
        await Eventually.IsTrueAsync(
            () => Prometheus.HasAsync($"count(sum by (job) (messaging_reconnects_total) > 0) == {Projects.Length}"),
            "each service has lost its connections"
        );
        await WaitUntilHealthyAsync("admin-api", "/api/health");
        await WaitUntilHealthyAsync("main-api", "/flask/api/health");
    }

    private Task<string> WaitUntilHealthyAsync(string service, string path) =>
        Eventually.GetAsync(
            () => _services[service].RequestAsync(HttpMethod.Get, path),
            health => health.Contains("\"status\":\"healthy\"", StringComparison.Ordinal)
        );
}

using Admin.Data;
using Main.Data;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using ProductPlatform.Database;
using ProductPlatform.Database.Schema;
using ProductPlatform.Processes;
using ProductPlatform.ServiceDefaults;
using ProductPlatform.TestEnvironment.Servers;
using RabbitMQ.Client;

namespace ProductPlatform.TestEnvironment;

/// <summary>Runs services of the platform in the test process, with two empty databases and a new virtual host.</summary>
internal sealed class Scenario : IAsyncDisposable
{
    /// <summary>The secret of the internal APIs.</summary>
    internal const string InternalSecret = "shared-by-the-processes";

    /// <summary>
    /// The setting that disables metrics. The instruments of all hosts in the test process have the same names, so each host with metrics
    /// would also allocate memory for those of all others.
    /// </summary>
    internal static readonly KeyValuePair<string, string> DisableTelemetry = new("OTEL_SDK_DISABLED", "true");

    private readonly List<IHost> _hosts = [];
    private IConnection? _connection;
    private IConnection? _isolated;
    private Action<bool>? _release;
    private bool _usesBroker;

    internal IConnection Connection => _connection ?? throw new InvalidOperationException("Open a channel first.");

    internal ServerPair Servers
    {
        get => field ?? throw new InvalidOperationException("This scenario runs on servers that it doesn't control.");
        init;
    }

    internal required string AdminDatabase { get; init; }

    internal required string MainDatabase { get; init; }

    internal required string Broker
    {
        get
        {
            _usesBroker = true;
            return field;
        }
        init;
    }

    /// <param name="servers">Other servers than the shared ones. They get new databases.</param>
    /// <param name="route">Changes the connection strings, for example to use a proxy.</param>
    internal static async Task<Scenario> CreateAsync(ServerPair? servers = null, Func<string, string>? route = null)
    {
        var reusesDatabases = servers is null;
        servers ??= await ServerPair.SharedAsync();
        route ??= database => database;
        var adminPool = servers.GetDatabasePool(OpenAdmin);
        var mainPool = servers.GetDatabasePool(OpenMain);
        var admin = await adminPool.LeaseAsync();
        var main = await mainPool.LeaseAsync();
        var broker = await servers.CreateVirtualHostAsync();
        return new Scenario
        {
            Servers = servers,
            AdminDatabase = route(admin),
            MainDatabase = route(main),
            Broker = broker,
            _release = usedBroker =>
            {
                servers.ReleaseVirtualHost(broker, usedBroker);
                if (!reusesDatabases)
                    return;
                adminPool.Return(admin);
                mainPool.Return(main);
            },
        };
    }

    /// <summary>Creates a database with the tables of Admin. An application that starts without them can't show forms at first.</summary>
    internal static Task<string> CreateAdminDatabaseAsync(ServerPair servers) => servers.CreateDatabaseAsync(OpenAdmin);

    /// <summary>Creates a database with the tables of Main.</summary>
    internal static Task<string> CreateMainDatabaseAsync(ServerPair servers) => servers.CreateDatabaseAsync(OpenMain);

    internal Task<IHost> StartAdminApiAsync(params (string Key, string Value)[] settings) =>
        StartAsync(
            "Admin.Api",
            builder =>
            {
                builder.AddAdminData();
                builder.AddAdminPublishing();
            },
            settings
        );

    internal Task<IHost> StartAdminWorkerAsync(params (string Key, string Value)[] settings) =>
        StartAsync(
            "Admin.Worker",
            builder =>
            {
                builder.AddAdminData();
                builder.AddAdminConsuming();
            },
            settings
        );

    internal Task<IHost> StartMainApiAsync(params (string Key, string Value)[] settings) =>
        StartAsync(
            "Main.Api",
            builder =>
            {
                builder.AddMainData();
                builder.AddMainPublishing();
            },
            settings
        );

    internal Task<IHost> StartMainWorkerAsync(params (string Key, string Value)[] settings) =>
        StartAsync(
            "Main.Worker",
            builder =>
            {
                builder.AddMainData();
                builder.AddMainConsuming();
            },
            settings
        );

    internal async Task<IHost> StartAsync(string name, Action<IHostApplicationBuilder> add, params (string Key, string Value)[] settings)
    {
        var builder = Host.CreateApplicationBuilder(new HostApplicationBuilderSettings { ApplicationName = name, DisableDefaults = true });
        builder.Configuration.AddInMemoryCollection(
            new Dictionary<string, string?>
            {
                ["ConnectionStrings:admindb"] = AdminDatabase,
                ["ConnectionStrings:maindb"] = MainDatabase,
                ["ConnectionStrings:messaging"] = Broker,
                // Don't read credentials from AWS, which is the default in the Production environment.
                ["SECRET_NAME"] = "",
                ["Internal:Secret"] = InternalSecret,
                [DisableTelemetry.Key] = DisableTelemetry.Value,
            }
        );
        builder.Configuration.AddInMemoryCollection(settings.Select(setting => KeyValuePair.Create(setting.Key, (string?)setting.Value)));
        builder.Logging.SetMinimumLevel(LogLevel.Warning);
        builder.AddServiceDefaults(name);
        builder.AddProcessServices();
        builder.AddWebDefaults();
        add(builder);
        var host = builder.Build();
        _hosts.Add(host);
        await host.StartAsync();
        return host;
    }

    internal AdminDbContext OpenAdmin() => OpenAdmin(AdminDatabase);

    internal MainDbContext OpenMain() => OpenMain(MainDatabase);

    internal static AdminDbContext OpenAdmin(string database) => new(CreateOptions<AdminDbContext>(database));

    internal static MainDbContext OpenMain(string database) => new(CreateOptions<MainDbContext>(database));

    private static DbContextOptions<TContext> CreateOptions<TContext>(string database)
        where TContext : DbContext
    {
        var options = new DbContextOptionsBuilder<TContext>().UseMySql(database, DatabaseExtensions.Dialect);
        options.UseNamedCollation();
        return options.Options;
    }

    /// <summary>Opens a channel with publisher confirms on a separate connection.</summary>
    internal async Task<IChannel> OpenChannelAsync()
    {
        _connection = await ConnectAsync(_connection);
        return await _connection.CreateChannelAsync(
            new CreateChannelOptions(publisherConfirmationsEnabled: true, publisherConfirmationTrackingEnabled: true)
        );
    }

    /// <summary>Opens a channel on another connection, which can fail without affecting the others.</summary>
    internal async Task<IChannel> OpenIsolatedChannelAsync()
    {
        _isolated = await ConnectAsync(_isolated);
        return await _isolated.CreateChannelAsync();
    }

    private async Task<IConnection> ConnectAsync(IConnection? before) =>
        before is { IsOpen: true }
            ? before
            : await new ConnectionFactory { Uri = new Uri(Broker), AutomaticRecoveryEnabled = false }.CreateConnectionAsync();

    internal static async Task<int> OutboxDepthAsync<TContext>(TContext db)
        where TContext : DbContext
    {
        await using (db)
            return await db.Set<ProductPlatform.Messaging.Publishing.OutboxMessage>().CountAsync();
    }

    /// <summary>Stops the hosts and keeps the data.</summary>
    internal async Task StopHostsAsync()
    {
        foreach (var host in _hosts)
        {
            try
            {
                // StopAsync of a disposed host would report its cancelled services as failures.
                await host.Services.GetRequiredService<IHost>().StopAsync();
            }
            catch (ObjectDisposedException)
            {
                // The test has already disposed the host.
            }

            host.Dispose();
        }

        _hosts.Clear();
    }

    /// <summary>Stops the hosts. Other tests then get the databases, so stop everything else that uses them first.</summary>
    public async ValueTask DisposeAsync()
    {
        await StopHostsAsync();
        foreach (var connection in (IConnection?[])[_connection, _isolated])
        {
            if (connection is not null)
                await connection.DisposeAsync();
        }

        Interlocked.Exchange(ref _release, null)?.Invoke(_usesBroker);
    }
}

using System.Collections.Concurrent;
using System.Globalization;
using System.Security.Cryptography;
using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using Aspire.Hosting.Testing;
using CliWrap.Buffered;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Configuration;
using MySqlConnector;
using ProductPlatform.AppHost.Servers;
using ProductPlatform.Hosting;
using ProductPlatform.Hosting.MySql;
using ProductPlatform.Hosting.RabbitMq;

namespace ProductPlatform.TestEnvironment.Servers;

/// <summary>
/// A MySQL and a RabbitMQ server in a temporary directory, with the same resources as the AppHost. Most tests use <see cref="SharedAsync"/>
/// with separate databases and virtual hosts. Tests that stop a server use another pair. Where the server programs are
/// missing, the shared pair runs in containers, and tests that need another pair are skipped.
/// </summary>
public sealed class ServerPair : IAsyncDisposable
{
    internal const string MySqlName = "mysql";
    internal const string BrokerName = "messaging";
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(120);

    private static readonly Lazy<Task<ServerPair>> Shared = new(StartSharedAsync);
    private static int _numbers;

    private readonly DistributedApplication _app;
    private readonly DataFolder _data;
    private readonly IBrokerTool _brokerTool;
    private readonly ConcurrentDictionary<Type, Lazy<Task<DatabaseTemplate>>> _templates = new();
    private readonly ConcurrentDictionary<Type, Pool<string>> _databasePools = new();
    private readonly VirtualHostPool _virtualHosts;
    private bool _keepsData;

    private ServerPair(DistributedApplication app, DataFolder data, IResource mySql, IResource broker, IBrokerTool brokerTool)
    {
        _app = app;
        _data = data;
        _brokerTool = brokerTool;
        _virtualHosts = new VirtualHostPool(expressions => RabbitMqCtlAsync("eval", expressions));
        MySql = new ServerControl(app, mySql);
        RabbitMq = new ServerControl(app, broker);
    }

    internal DistributedApplication App => _app;

    /// <summary>Controls the database server.</summary>
    public ServerControl MySql { get; }

    /// <summary>Controls the broker.</summary>
    public ServerControl RabbitMq { get; }

    /// <summary>The connection string of the root user, without a database.</summary>
    public string MySqlConnectionString { get; private set; } = "";

    /// <summary>The URI of the broker with the default virtual host.</summary>
    public string BrokerUri { get; private set; } = "";

    /// <summary>Returns the pair that all tests share. It starts with the first call and stops after the last test.</summary>
    public static Task<ServerPair> SharedAsync() => Shared.Value;

    internal static async Task StopSharedAsync()
    {
        if (!Shared.IsValueCreated || Shared.Value.IsFaulted)
            return;
        await using var pair = await Shared.Value;
        // A shutdown would first write the data of hundreds of tests to the disk.
        if (pair._brokerTool is NativeBrokerTool)
            await Task.WhenAll(pair.MySql.KillAsync(), pair.RabbitMq.KillAsync());
    }

    /// <summary>Starts a separate pair, which the caller disposes. Without a directory, the data is temporary.</summary>
    public static Task<ServerPair> StartAsync(string? directory = null) => StartAsync(directory, DisableFlushing, _ => { });

    /// <summary>Starts a separate pair with other programs.</summary>
    internal static Task<ServerPair> StartAsync(ServerPrograms programs) =>
        StartNativeAsync(programs, directory: null, DisableFlushing, _ => { });

    /// <summary>Starts a separate pair with additional configuration.</summary>
    internal static Task<ServerPair> StartAsync(
        string? directory,
        Action<IResourceBuilder<NativeMySqlResource>> configureMySql,
        Action<IResourceBuilder<NativeRabbitMqResource>> configureBroker
    ) => StartNativeAsync(Requires.NativeServers(), directory, configureMySql, configureBroker);

    // Without flushing, tables are created faster. A killed server keeps its data; only a power failure loses them.
    private static void DisableFlushing(IResourceBuilder<NativeMySqlResource> mySql) =>
        mySql.WithArgs("--innodb-flush-method=nosync", "--loose-sync-frm=0");

    private static async Task<ServerPair> StartSharedAsync()
    {
        var pair = ServerContainers.AreUsed
            ? await StartContainersAsync()
            : await StartNativeAsync(ServerPrograms.Find(), directory: null, DisableFlushing, _ => { });
        pair._virtualHosts.WorksInBackground = true;
        return pair;
    }

    private static async Task<ServerPair> StartContainersAsync()
    {
        var engine = ContainerEngine.GetName(new ConfigurationBuilder().AddEnvironmentVariables().Build());
        var builder = PartialAppHost.Create($"--DcpPublisher:ContainerRuntime={engine}", $"--ASPIRE_CONTAINER_RUNTIME={engine}");
        if (await ContainerEngine.FindAsync(builder.Configuration) is { Problem: { } problem })
        {
            throw new InvalidOperationException(
                $"The tests need servers, and {problem} Or, on Debian or Ubuntu, run ./test, which installs them."
            );
        }

        var containers = new ServerContainers(builder, engine);
        var data = DataFolder.Acquire(Directory.CreateTempSubdirectory("productplatform-").FullName);
        var pair = new ServerPair(builder.Build(), data, containers.MySql, containers.Broker, containers);
        await pair.StartServersAsync(ServerContainers.StartTimeout);
        return pair;
    }

    private static async Task<ServerPair> StartNativeAsync(
        ServerPrograms programs,
        string? directory,
        Action<IResourceBuilder<NativeMySqlResource>> configureMySql,
        Action<IResourceBuilder<NativeRabbitMqResource>> configureBroker
    )
    {
        var data = DataFolder.Acquire(directory ?? Directory.CreateTempSubdirectory("productplatform-").FullName);
        var builder = PartialAppHost.Create();
        var password = builder.AddParameter("password", RandomNumberGenerator.GetHexString(20), secret: true);
        var mySql = builder.AddNativeMySql(MySqlName, programs.MySql, data, password, LoopbackPort.Find());
        var broker = builder.AddNativeRabbitMq(BrokerName, programs.RabbitMq, data, password, LoopbackPort.Find());
        configureMySql(mySql);
        configureBroker(broker);
        var tool = new NativeBrokerTool(broker.Resource.Files);
        var pair = new ServerPair(builder.Build(), data, mySql.Resource, broker.Resource, tool) { _keepsData = directory is not null };
        await pair.StartServersAsync(StartTimeout);
        return pair;
    }

    // eng/mutations looks for this name in stack traces.
    private async Task StartServersAsync(TimeSpan timeout)
    {
        try
        {
            await _app.StartAsync().WaitAsync(timeout);
            await Task.WhenAll(MySql.WaitUntilReadyAsync(timeout), RabbitMq.WaitUntilReadyAsync(timeout));
            MySqlConnectionString = (await _app.GetConnectionStringAsync(MySqlName))!;
            BrokerUri = (await _app.GetConnectionStringAsync(BrokerName))!;
        }
        catch
        {
            await DisposeAsync();
            throw;
        }
    }

    /// <summary>Creates an empty database and returns its connection string.</summary>
    public async Task<string> CreateDatabaseAsync()
    {
        var name = string.Create(CultureInfo.InvariantCulture, $"db{Interlocked.Increment(ref _numbers)}");
        await using var connection = new MySqlConnection(MySqlConnectionString);
        await connection.OpenAsync();
        await using var command = new MySqlCommand($"CREATE DATABASE `{name}`", connection);
        await command.ExecuteNonQueryAsync();
        // The pool of a stopped application keeps its connections for this time in seconds.
        return $"{MySqlConnectionString};Database={name};ConnectionIdleTimeout=10";
    }

    /// <summary>Creates a database with the tables and rows of all migrations. Only the first database of each context runs them.</summary>
    internal async Task<string> CreateDatabaseAsync<TContext>(Func<string, TContext> open)
        where TContext : DbContext
    {
        var template = await GetTemplateAsync(open);
        var database = await CreateDatabaseAsync();
        await template.CopyToAsync(database);
        return database;
    }

    /// <summary>Returns the pool of databases that are like those of <see cref="CreateDatabaseAsync{TContext}"/>.</summary>
    internal Pool<string> GetDatabasePool<TContext>(Func<string, TContext> open)
        where TContext : DbContext =>
        _databasePools.GetOrAdd(typeof(TContext), _ => new Pool<string>(
            () => CreateDatabaseAsync(open),
            async database => await (await GetTemplateAsync(open)).TryResetAsync(database),
            discardAsync: _ => ValueTask.CompletedTask
        ));

    internal Task<DatabaseTemplate> GetTemplateAsync<TContext>(Func<string, TContext> open)
        where TContext : DbContext =>
        _templates
            .GetOrAdd(typeof(TContext), _ => new(async () => await DatabaseTemplate.CreateAsync(await CreateDatabaseAsync(), open)))
            .Value;

    /// <summary>Creates an empty virtual host and returns its URI.</summary>
    public async Task<string> CreateVirtualHostAsync() => $"{BrokerUri}/{await _virtualHosts.TakeAsync()}";

    /// <summary>Gives back a virtual host that <see cref="CreateVirtualHostAsync"/> has returned.</summary>
    internal void ReleaseVirtualHost(string uri, bool wasUsed) => _virtualHosts.Release(uri[(BrokerUri.Length + 1)..], wasUsed);

    /// <summary>Runs <c>rabbitmqctl</c>, for example with <c>close_all_connections</c>, and returns its output.</summary>
    public async Task<string> RabbitMqCtlAsync(params string[] arguments)
    {
        var result = await _brokerTool.Control(["--quiet", .. arguments]).ExecuteBufferedAsync();
        return result.StandardOutput;
    }

    public async ValueTask DisposeAsync()
    {
        // Suspended servers can't shut down.
        await MySql.ResumeAsync();
        await RabbitMq.ResumeAsync();
        await _virtualHosts.DisposeAsync();
        await _app.StopAsync();
        await _app.DisposeAsync();
        _data.Dispose();
        if (!_keepsData)
            Directory.Delete(_data.Path, recursive: true);
    }
}

using Admin.Data.Consistency;
using Microsoft.EntityFrameworkCore;
using MySqlConnector;
using ProductPlatform.Bench.Measuring;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Fleets;

namespace ProductPlatform.Bench.Platforms;

/// <summary>The four services, one process each, with separate databases.</summary>
internal sealed class Platform : IAsyncDisposable
{
    private static readonly TimeSpan SettleTimeout = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan ComparisonTimeout = TimeSpan.FromMinutes(20);
    private static readonly TimeSpan FirstLikeTimeout = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(100);

    private readonly IReadOnlyDictionary<string, int> _servers;
    private readonly Fleet _fleet;

    private Platform(Scenario scenario, Fleet fleet, int products, IReadOnlyDictionary<string, int> servers) =>
        (Scenario, _fleet, Products, _servers) = (scenario, fleet, products, servers);

    internal Scenario Scenario { get; }

    internal int Products { get; }

    internal Replica AdminApi => _fleet.AdminApi[0];

    internal Replica MainApi => _fleet.MainApi[0];

    /// <summary>The process IDs of the services by name.</summary>
    internal IReadOnlyDictionary<string, int> Services => _fleet.All.ToDictionary(service => service.Name, service => service.ProcessId);

    /// <summary>The database accounts of the services.</summary>
    internal IEnumerable<string> Accounts => _fleet.All.Select(service => service.Account);

    internal static async Task<Platform> StartAsync(
        Scenario scenario,
        FleetOptions options,
        PlatformKind kind,
        int users,
        IReadOnlyDictionary<string, int> servers
    )
    {
        var products = kind.Products;
        await BulkRows.AddAdminProductsAsync(scenario.AdminDatabase, products);
        await (
            kind.HasCategories
                ? BulkRows.AddDescribedProductsAsync(scenario.MainDatabase, products, sentences: kind.IsQuiet ? 18 : 5, kind.HasAttributes)
                : BulkRows.AddMainProductsAsync(scenario.MainDatabase, products)
        );
        await BulkRows.AddUsersAsync(scenario.AdminDatabase, kind.IsQuiet ? 10 : users);
        var fleet = await Fleet.StartAsync(scenario, options, CancellationToken.None);
        var platform = new Platform(scenario, fleet, products, servers);
        try
        {
            await scenario.WaitForQueueAsync(Topology.MainQueue);
            await scenario.WaitForQueueAsync(Topology.AdminQueue);
            await platform.WaitForFirstLikeAsync();
            return platform;
        }
        catch
        {
            await platform.DisposeAsync();
            throw;
        }
    }

    /// <summary>Reads a figure of each service from its process ID.</summary>
    internal Dictionary<string, double> ReadServices(Func<int, double> read) =>
        Services.ToDictionary(service => service.Key, service => read(service.Value));

    /// <summary>Creates a meter of the services and both servers.</summary>
    internal Meter NewMeter() => new(Services.Concat(_servers).ToDictionary());

    /// <summary>Waits until the outboxes are empty and the consumers have acknowledged all messages.</summary>
    internal Task SettleAsync() => Eventually.IsTrueAsync(IsSettledAsync, "outboxes and queues are empty", SettleTimeout, CheckInterval);

    /// <summary>Waits until a comparison of Admin and Main has ended after a UTC time.</summary>
    internal async Task WaitForComparisonAsync(DateTime after)
    {
        await using var db = Scenario.OpenAdmin();
        await Eventually.IsTrueAsync(
            () => db.Set<ConsistencyState>().AnyAsync(state => state.ComparedAt > after),
            "Admin and Main are compared",
            ComparisonTimeout,
            TimeSpan.FromSeconds(1)
        );
    }

    private async Task<bool> IsSettledAsync()
    {
        await using var admin = Scenario.OpenAdmin();
        await using var main = Scenario.OpenMain();
        if (await admin.Outbox.AnyAsync() || await main.Outbox.AnyAsync())
            return false;

        await using var channel = await Scenario.OpenIsolatedChannelAsync();
        if (await channel.CountAsync(Topology.MainQueue) + await channel.CountAsync(Topology.AdminQueue) > 0)
            return false;

        // This comes last, because it starts a program.
        return await Scenario.CountMessagesAsync(new[] { Topology.MainQueue, Topology.AdminQueue }.SelectMany(Topology.WorkerQueues)) == 0;
    }

    /// <summary>
    /// Waits until likes are accepted. Admin compiles code during the first requests, and Main treats the delay as an outage.
    /// </summary>
    private async Task WaitForFirstLikeAsync()
    {
        using var http = new HttpClient { BaseAddress = MainApi.Address };
        await Eventually.IsTrueAsync(
            async () =>
            {
                using var response = await http.PostAsync(new Uri("/flask/api/products/1/like", UriKind.Relative), null);
                return response.IsSuccessStatusCode;
            },
            "a like is accepted",
            FirstLikeTimeout,
            CheckInterval
        );
    }

    /// <summary>Runs a query that returns a number.</summary>
    internal static async Task<long> ReadAsync(MySqlConnection connection, string sql)
    {
        await using var command = new MySqlCommand(sql, connection);
        return Convert.ToInt64(await command.ExecuteScalarAsync(), System.Globalization.CultureInfo.InvariantCulture);
    }

    /// <summary>Reads a counter of the whole database server.</summary>
    internal static async Task<long> ReadStatusAsync(MySqlConnection connection, string name)
    {
        await using var command = new MySqlCommand($"SHOW GLOBAL STATUS LIKE '{name}'", connection);
        await using var reader = await command.ExecuteReaderAsync();
        return await reader.ReadAsync()
            ? long.Parse(reader.GetString(1), System.Globalization.CultureInfo.InvariantCulture)
            : throw new InvalidOperationException($"The database server has no counter {name}. Use MariaDB.");
    }

    internal static async Task<MySqlConnection> OpenAsync(string database)
    {
        var connection = new MySqlConnection(database);
        await connection.OpenAsync();
        return connection;
    }

    public async ValueTask DisposeAsync()
    {
        await _fleet.DisposeAsync();
        await Scenario.DisposeAsync();
    }
}

using MySqlConnector;
using ProductPlatform.TestEnvironment.Fleets;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.Scenarios.Processes;

/// <summary>Proxies to the primary database server: one for each service and one for this program.</summary>
internal sealed class DatabaseRoutes(int primaryPort) : IAsyncDisposable
{
    private readonly DatabaseProxy _own = new(primaryPort);

    /// <summary>The proxies by service name.</summary>
    internal IReadOnlyDictionary<string, DatabaseProxy> Services { get; } =
        Fleet.ServiceNames.ToDictionary(name => name, _ => new DatabaseProxy(primaryPort));

    internal IEnumerable<DatabaseProxy> All => [_own, .. Services.Values];

    /// <summary>
    /// Returns the connection string for this program. It has no pool, so each connection is opened to the current primary.
    /// </summary>
    internal string ForThisProgram(string database) =>
        new MySqlConnectionStringBuilder(_own.Through(database)) { Pooling = false }.ConnectionString;

    /// <summary>Returns the connection string for the processes of a service.</summary>
    internal string For(string service, string database) =>
        new MySqlConnectionStringBuilder(Services[service].Through(database)) { Pooling = true }.ConnectionString;

    public async ValueTask DisposeAsync()
    {
        foreach (var proxy in All)
            await proxy.DisposeAsync();
    }
}

using MySqlConnector;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Fixtures;

/// <summary>Holds changes of products before their commit. It locks the change counter, which they increment last.</summary>
internal sealed class HeldCommit : IAsyncDisposable
{
    private readonly MySqlConnection _connection;

    private HeldCommit(string database) => _connection = new MySqlConnection(database);

    internal static async Task<HeldCommit> StartAsync(string database)
    {
        var held = new HeldCommit(database);
        await held._connection.OpenAsync();
        await held.RunAsync("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ; BEGIN; SELECT COUNT(*) FROM product_changes FOR UPDATE");
        return held;
    }

    /// <summary>Returns the ID of the connection that waits; null if the work has ended without changing a product.</summary>
    internal async Task<long?> WaitAsync(Task work)
    {
        object? id = null;
        await Eventually.IsTrueAsync(IsWaitingAsync, "a change waits for the counter", pause: TimeSpan.FromMilliseconds(10));
        return id is null ? null : Convert.ToInt64(id, provider: null);

        async Task<bool> IsWaitingAsync()
        {
            id = await RunAsync(
                "SELECT id FROM information_schema.processlist WHERE db = DATABASE() AND info LIKE 'INSERT INTO product_changes%'"
            );
            return id is not null || work.IsCompleted;
        }
    }

    internal Task KillAsync(long connection) => RunAsync(FormattableString.Invariant($"KILL CONNECTION {connection}"));

    public async ValueTask DisposeAsync()
    {
        await RunAsync("ROLLBACK");
        await _connection.DisposeAsync();
    }

    private async Task<object?> RunAsync(string statement)
    {
        await using var command = new MySqlCommand(statement, _connection);
        return await command.ExecuteScalarAsync();
    }
}

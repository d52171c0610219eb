using MySqlConnector;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Fixtures.Hosts;

/// <summary>Locks rows until it is disposed, so that a test can act while a request is halfway.</summary>
internal sealed class HeldLock : IAsyncDisposable
{
    private readonly string _database;
    private readonly MySqlConnection _connection;

    private HeldLock(string database)
    {
        _database = database;
        _connection = new MySqlConnection(database);
    }

    internal static async Task<HeldLock> TakeAsync(string database, string statement)
    {
        var held = new HeldLock(database);
        await held._connection.OpenAsync();
        await held.ExecuteAsync($"SET TRANSACTION ISOLATION LEVEL REPEATABLE READ; BEGIN; {statement}");
        return held;
    }

    /// <summary>Holds changes of products before their commit. It locks the change counter, which they increment last.</summary>
    internal static Task<HeldLock> TakeCounterAsync(string database) =>
        TakeAsync(database, "SELECT COUNT(*) FROM product_changes FOR UPDATE");

    /// <summary>Returns the session that waits for the counter; null if the work has ended without changing a product.</summary>
    internal Task<long?> WaitAtCounterAsync(Task work) => WaitAtAsync("INSERT INTO product_changes", work);

    /// <summary>Returns the session that runs a statement with this text; null if the work has ended first.</summary>
    internal async Task<long?> WaitAtAsync(string text, Task work)
    {
        var sessions = await Eventually.GetAsync(
            () => ServerSession.ListOfDatabaseAsync(_database),
            all => all.Exists(IsWaiting) || work.IsCompleted
        );
        return sessions.Find(IsWaiting)?.Id;

        bool IsWaiting(ServerSession session) => session.Statement.Contains(text, StringComparison.Ordinal);
    }

    internal Task KillAsync(long session) => ExecuteAsync(FormattableString.Invariant($"KILL CONNECTION {session}"));

    public async ValueTask DisposeAsync()
    {
        await ExecuteAsync("ROLLBACK");
        await _connection.DisposeAsync();
    }

    private async Task ExecuteAsync(string statement)
    {
        await using var command = new MySqlCommand(statement, _connection);
        await command.ExecuteNonQueryAsync();
    }
}

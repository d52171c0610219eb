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
        await held.ExecuteAsync($"BEGIN; {statement}");
        return held;
    }

    /// <summary>Waits until another session has run a statement with this text for a second, and returns the session.</summary>
    internal async Task<long> WaitForBlockedAsync(string text)
    {
        var sessions = await Eventually.GetAsync(() => ServerSession.ListOfDatabaseAsync(_database), all => all.Exists(IsBlocked));
        return sessions.Find(IsBlocked)!.Id;

        bool IsBlocked(ServerSession session) => session.Seconds >= 1 && session.Statement.Contains(text, StringComparison.Ordinal);
    }

    internal async Task ExecuteAsync(string statement)
    {
        await using var command = new MySqlCommand(statement, _connection);
        await command.ExecuteNonQueryAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await ExecuteAsync("ROLLBACK");
        await _connection.DisposeAsync();
    }
}

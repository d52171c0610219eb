using MySqlConnector;

namespace ProductPlatform.TestEnvironment;

/// <summary>Manages the accounts of a database.</summary>
internal sealed class DatabaseAccounts(string rootConnectionString)
{
    private static int _numbers;
    private readonly MySqlConnectionStringBuilder _root = new(rootConnectionString);

    /// <summary>Returns a unique user name.</summary>
    internal static string NewName() => $"app{Interlocked.Increment(ref _numbers)}";

    internal async Task CreateAsync(string user, string password)
    {
        await ExecuteAsync($"CREATE USER '{user}'@'%' IDENTIFIED BY '{password}'");
        await ExecuteAsync($"GRANT ALL ON `{_root.Database}`.* TO '{user}'@'%'");
    }

    internal Task SetPasswordAsync(string user, string password) => ExecuteAsync($"ALTER USER '{user}'@'%' IDENTIFIED BY '{password}'");

    internal Task DropAsync(string user) => ExecuteAsync($"DROP USER '{user}'@'%'");

    /// <summary>Closes all connections of a user.</summary>
    internal async Task<int> EndSessionsAsync(string user)
    {
        await using var connection = new MySqlConnection(rootConnectionString);
        await connection.OpenAsync();
        var sessions = (await ServerSession.ListAsync(rootConnectionString)).FindAll(session => session.User == user);
        foreach (var session in sessions)
        {
            try
            {
                await using var kill = new MySqlCommand($"KILL {session.Id}", connection);
                await kill.ExecuteNonQueryAsync();
            }
            catch (MySqlException gone) when (gone.ErrorCode == MySqlErrorCode.NoSuchThread)
            {
                // The connection is already closed.
            }
        }

        return sessions.Count;
    }

    /// <summary>Returns the content of an AWS secret.</summary>
    internal object Secret(string user, string password) =>
        new
        {
            username = user,
            password,
            host = _root.Server,
            port = _root.Port,
            dbname = _root.Database,
            engine = "mysql",
        };

    private async Task ExecuteAsync(string sql)
    {
        await using var connection = new MySqlConnection(rootConnectionString);
        await connection.OpenAsync();
        await using var command = new MySqlCommand(sql, connection);
        await command.ExecuteNonQueryAsync();
    }
}

using System.Globalization;
using MySqlConnector;

namespace ProductPlatform.TestEnvironment;

/// <summary>A connection of a database server.</summary>
/// <param name="Seconds">How long it has been in its state.</param>
internal sealed record ServerSession(long Id, string User, string Database, int Seconds, string State, string Statement)
{
    /// <summary>Returns the sessions that use the database of the connection string.</summary>
    internal static async Task<List<ServerSession>> ListOfDatabaseAsync(string connectionString)
    {
        var database = new MySqlConnectionStringBuilder(connectionString).Database;
        return (await ListAsync(connectionString)).FindAll(session => session.Database == database);
    }

    /// <summary>
    /// On MySQL, the tables processlist and innodb_trx of information_schema can't be read while a statement of any other test contains an emoji.
    /// </summary>
    internal static async Task<List<ServerSession>> ListAsync(string connectionString)
    {
        await using var connection = new MySqlConnection(connectionString);
        await connection.OpenAsync();
        await using var command = new MySqlCommand("SHOW FULL PROCESSLIST", connection);
        await using var row = await command.ExecuteReaderAsync();
        List<ServerSession> sessions = [];
        while (await row.ReadAsync())
        {
            var seconds = row["Time"] is DBNull ? 0 : Convert.ToInt32(row["Time"], CultureInfo.InvariantCulture);
            sessions.Add(new(row.GetInt64("Id"), $"{row["User"]}", $"{row["db"]}", seconds, $"{row["State"]}", $"{row["Info"]}"));
        }

        return sessions;
    }
}

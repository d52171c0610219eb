using System.Text.Json;
using MySqlConnector;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Scenarios.Checking;

/// <summary>
/// Queries the database server as the administrator. Each process has its own account, so the server shows what each one does.
/// </summary>
internal sealed class DatabaseView(Scenario scenario)
{
    // The server can be killed between two queries, so connections are not pooled.
    private readonly string _administrator = new MySqlConnectionStringBuilder(scenario.AdminDatabase)
    {
        Pooling = false,
        ConnectionTimeout = 5,
    }.ConnectionString;

    /// <summary>Returns the account of the leading relay; null if there is none or the server doesn't respond.</summary>
    internal Task<string?> FindLeaderAsync(string database) =>
        ReadAsync(
            "SELECT user FROM information_schema.processlist WHERE id = IS_USED_LOCK(CONCAT('outbox:', LEFT(SHA2(@name, 256), 40)))",
            database
        );

    /// <summary>Whether the account has an open transaction; null if the server doesn't respond. InnoDB's data can be 0.1 s old.</summary>
    internal async Task<bool?> HasTransactionAsync(string account) =>
        await ReadAsync(
            "SELECT COUNT(*) FROM information_schema.innodb_trx JOIN information_schema.processlist ON id = trx_mysql_thread_id WHERE user = @name",
            account
        )
            is { } count
            ? count != "0"
            : null;

    /// <summary>Makes the server read-only for accounts other than administrators, as after a failover, or writable again.</summary>
    /// <returns>False if a running statement prevented it or the server doesn't respond.</returns>
    internal async Task<bool> SetReadOnlyAsync(bool readOnly) =>
        await ReadAsync(
            $"SET SESSION lock_wait_timeout = 5; SET GLOBAL read_only = {(readOnly ? 1 : 0)}; SELECT CAST(@@GLOBAL.read_only AS CHAR) NOT IN ('0', 'OFF')",
            ""
        ) == (readOnly ? "1" : "0");

    /// <summary>
    /// Returns the number of bytes that each account has written to the binary log since the server started; empty if the server doesn't
    /// respond. MariaDB only.
    /// </summary>
    internal async Task<IReadOnlyDictionary<string, long>> GetWrittenBytesAsync() =>
        await ReadAsync("SELECT JSON_OBJECTAGG(user, binlog_bytes_written) FROM information_schema.user_statistics", "") is { } written
            ? JsonSerializer.Deserialize<Dictionary<string, long>>(written)!
            : new Dictionary<string, long>();

    private async Task<string?> ReadAsync(string sql, string name)
    {
        try
        {
            await using var connection = new MySqlConnection(_administrator);
            await connection.OpenAsync();
            await using var command = new MySqlCommand(sql, connection);
            command.Parameters.AddWithValue("@name", name);
            return
                Convert.ToString(await command.ExecuteScalarAsync(), System.Globalization.CultureInfo.InvariantCulture)
                    is { Length: > 0 } value
                ? value
                : null;
        }
        catch (MySqlException)
        {
            return null;
        }
    }
}

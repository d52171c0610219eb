using Microsoft.EntityFrameworkCore.Infrastructure;

namespace ProductPlatform.Database.Transactions;

/// <summary>
/// Sets the timeouts of a connection, so that it can't block others for long. The pool resets them at the next use of the connection
/// (MySqlConnector, ConnectionReset).
/// </summary>
internal static class DatabaseSession
{
    // These variables accept only integers. The result of COALESCE isn't one unless it is cast.
    private const string SetTimeouts = """
        SET SESSION wait_timeout = {0},
            innodb_lock_wait_timeout = CAST(COALESCE({1}, @@SESSION.innodb_lock_wait_timeout) AS UNSIGNED),
            lock_wait_timeout = CAST(COALESCE({1}, @@SESSION.lock_wait_timeout) AS UNSIGNED)
        """;

    private const string InsertId = $"INSERT INTO {CommittedTransaction.Table} (id, started_at) VALUES ({{2}}, UTC_TIMESTAMP(6))";

    /// <summary>The SQL condition that the server is a replica, or has left its cluster. Amazon Aurora sets only the second variable.</summary>
    internal static readonly string IsReadOnly = $"({IsOn("@@global.read_only")} OR {IsOn("@@global.innodb_read_only")})";

    internal static async Task<bool> IsReadOnlyAsync(this MySqlConnection connection, CancellationToken cancellationToken)
    {
        await using var command = new MySqlCommand($"SELECT {IsReadOnly} LIMIT 1", connection);
        return Convert.ToBoolean(await command.ExecuteScalarAsync(cancellationToken), CultureInfo.InvariantCulture);
    }

    /// <summary>Returns the SQL condition for a switch. In MariaDB 12, read_only is text, such as ON, which counts as false in SQL.</summary>
    internal static string IsOn(string variable) => $"CAST({variable} AS CHAR) NOT IN ('0', 'OFF')";

    /// <summary>
    /// Sets the timeouts, in whole seconds. The server closes an idle connection and releases its locks. By default, the locks of a process
    /// that has crashed or lost its network would remain for eight hours.
    /// </summary>
    /// <param name="transactionId">The ID of the transaction, which is inserted in the same round trip; null if it has none.</param>
    internal static Task SetTimeoutsAsync(
        this DatabaseFacade database,
        TimeSpan idleTimeout,
        TimeSpan? lockTimeout,
        CancellationToken cancellationToken,
        Guid? transactionId = null
    ) =>
        database.ExecuteSqlRawAsync(
            transactionId is null ? SetTimeouts : $"{SetTimeouts}; {InsertId}",
            [(int)idleTimeout.TotalSeconds, (int?)lockTimeout?.TotalSeconds!, transactionId!],
            cancellationToken
        );
}

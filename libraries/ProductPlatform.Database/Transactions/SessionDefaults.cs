namespace ProductPlatform.Database.Transactions;

/// <summary>
/// Replaces the defaults of a server that change the meaning of statements. The driver sets the character set, and no statement depends on
/// the time zone. Time limits, read-only modes and the auto-increment step of a cluster stay as the administrator has set them.
/// </summary>
public static class SessionDefaults
{
    private const string StrictMode = "STRICT_TRANS_TABLES";

    private static readonly string[] Variables =
    [
        "autocommit = 1",
        "completion_type = 'NO_CHAIN'",
        "default_storage_engine = 'InnoDB'",
        "foreign_key_checks = 1",
        "unique_checks = 1",
        "sql_auto_is_null = 0",
        "sql_big_selects = 1",
        "sql_safe_updates = 0",
        "sql_select_limit = 18446744073709551615",
    ];

    /// <summary>The modes that MySQL or MariaDB have by default.</summary>
    private static readonly HashSet<string> UsualModes =
    [
        StrictMode,
        "ERROR_FOR_DIVISION_BY_ZERO",
        "NO_AUTO_CREATE_USER",
        "NO_ENGINE_SUBSTITUTION",
        "NO_ZERO_DATE",
        "NO_ZERO_IN_DATE",
        "ONLY_FULL_GROUP_BY",
    ];

    // Only MySQL runs the first comment, and only MariaDB the second. LIMIT overrides sql_select_limit.
    private static readonly string Check = $"""
        SELECT @@sql_mode FROM DUAL WHERE {string.Join(" AND ", Variables.Select(variable => $"@@{variable}"))}
            AND /*!80000 @@transaction_isolation */ /*M! @@tx_isolation */ IN ('REPEATABLE-READ', 'READ-COMMITTED') LIMIT 1
        """;

    private static readonly string Correction = $"""
        SET SESSION {string.Join(", ", Variables)}, sql_mode = '{StrictMode},ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION';
        SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ
        """;

    /// <summary>Opens a connection that belongs to no context, and corrects its session.</summary>
    public static async Task OpenWithDefaultsAsync(this DbConnection connection, CancellationToken cancellationToken)
    {
        await connection.OpenAsync(cancellationToken);
        if (connection is MySqlConnection mySql)
            await CorrectIfUnusualAsync(mySql, cancellationToken);
    }

    /// <returns>Whether the session needed the correction.</returns>
    internal static async Task<bool> CorrectIfUnusualAsync(MySqlConnection connection, CancellationToken cancellationToken)
    {
        await using var command = new MySqlCommand(Check, connection);
        var modes = (await command.ExecuteScalarAsync(cancellationToken) as string)?.Split(',') ?? [];
        if (modes.Contains(StrictMode) && UsualModes.IsSupersetOf(modes))
            return false;

        await CorrectAsync(connection, cancellationToken);
        return true;
    }

    internal static async Task CorrectAsync(MySqlConnection connection, CancellationToken cancellationToken)
    {
        await using var command = new MySqlCommand(Correction, connection);
        await command.ExecuteNonQueryAsync(cancellationToken);
    }
}

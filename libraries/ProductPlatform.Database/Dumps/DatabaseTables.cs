using ProductPlatform.Database.Schema;

namespace ProductPlatform.Database.Dumps;

/// <summary>Reads the tables of a database from the server's catalog, so that it also works with the schema of another version.</summary>
public static class DatabaseTables
{
    /// <summary>Returns the number of rows of each table.</summary>
    public static async Task<Dictionary<string, long>> CountRowsAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        Dictionary<string, long> rows = [];
        foreach (var table in await ListAsync(connection, cancellationToken))
        {
            await using var count = connection.CreateCommand($"SELECT COUNT(*) FROM {DatabaseCollation.Quote(table)}");
            rows[table] = (long)(await count.ExecuteScalarAsync(cancellationToken))!;
        }

        return rows;
    }

    /// <summary>Returns the tables in use, without the <see cref="KeptTables"/>.</summary>
    public static async Task<List<string>> ListAsync(DbConnection connection, CancellationToken cancellationToken) =>
        (await ListAllAsync(connection, cancellationToken)).FindAll(table =>
            !table.StartsWith(KeptTables.Prefix, StringComparison.Ordinal)
        );

    internal static Task<List<string>> ListAllAsync(DbConnection connection, CancellationToken cancellationToken) =>
        connection.ReadTextsAsync(
            "SELECT TABLE_NAME FROM information_schema.TABLES WHERE TABLE_SCHEMA = DATABASE() AND TABLE_TYPE = 'BASE TABLE' ORDER BY 1",
            cancellationToken
        );

    /// <summary>A running service queries more often than once a minute. The server keeps the connections of a lost machine for hours.</summary>
    public static async Task<bool> IsInUseAsync(DbConnection connection, CancellationToken cancellationToken) =>
        await connection.ReadTextsAsync(
            """
            SELECT COMMAND FROM information_schema.PROCESSLIST
            WHERE DB = DATABASE() AND ID <> CONNECTION_ID() AND (COMMAND <> 'Sleep' OR TIME < 60)
            """,
            cancellationToken
        )
            is [_, ..];

    /// <summary>Creates a command without a time limit, because a large table can take long.</summary>
    internal static DbCommand CreateCommand(this DbConnection connection, string sql)
    {
        var command = connection.CreateCommand();
        command.CommandText = sql;
        command.CommandTimeout = 0;
        return command;
    }

    internal static async Task ExecuteAsync(this DbConnection connection, string sql, CancellationToken cancellationToken)
    {
        await using var command = connection.CreateCommand(sql);
        await command.ExecuteNonQueryAsync(cancellationToken);
    }

    /// <summary>Returns the last column of all rows of all results.</summary>
    internal static async Task<List<string>> ReadTextsAsync(this DbConnection connection, string sql, CancellationToken cancellationToken)
    {
        await using var command = connection.CreateCommand(sql);
        await using var reader = await command.ExecuteReaderAsync(cancellationToken);
        List<string> texts = [];
        do
        {
            while (await reader.ReadAsync(cancellationToken))
                texts.Add(reader.GetString(reader.FieldCount - 1));
        } while (await reader.NextResultAsync(cancellationToken));

        return texts;
    }
}

using System.Globalization;
using MySqlConnector;

namespace ProductPlatform.Fixtures.Schemas;

/// <summary>Reads the schema and the rows of a database as text, to compare databases.</summary>
internal static class DatabaseImage
{
    /// <summary>Returns columns, regardless of their order, indexes and foreign keys.</summary>
    internal static Task<List<string>> ReadSchemaAsync(string database) =>
        QueryAsync(
            database,
            """
            SELECT CONCAT_WS(' ', TABLE_NAME, COLUMN_NAME, COLUMN_TYPE, IS_NULLABLE, COALESCE(COLUMN_DEFAULT, '-'), EXTRA, COLLATION_NAME)
            FROM information_schema.COLUMNS WHERE TABLE_SCHEMA = DATABASE()
            UNION SELECT CONCAT_WS(' ', TABLE_NAME, INDEX_NAME, SEQ_IN_INDEX, COLUMN_NAME, NON_UNIQUE)
            FROM information_schema.STATISTICS WHERE TABLE_SCHEMA = DATABASE()
            UNION SELECT CONCAT_WS(' ', k.TABLE_NAME, k.CONSTRAINT_NAME, k.COLUMN_NAME, k.REFERENCED_TABLE_NAME, k.REFERENCED_COLUMN_NAME, r.DELETE_RULE)
            FROM information_schema.KEY_COLUMN_USAGE k JOIN information_schema.REFERENTIAL_CONSTRAINTS r USING (CONSTRAINT_SCHEMA, CONSTRAINT_NAME)
            WHERE k.TABLE_SCHEMA = DATABASE() AND r.CONSTRAINT_SCHEMA = DATABASE()
            UNION SELECT DEFAULT_COLLATION_NAME FROM information_schema.SCHEMATA WHERE SCHEMA_NAME = DATABASE()
            UNION SELECT MigrationId FROM __EFMigrationsHistory
            ORDER BY 1
            """
        );

    /// <summary>
    /// Returns all rows except the migrations, each as <c>table column=value, …</c>. NULL values are omitted, so a new optional column
    /// changes no row.
    /// </summary>
    /// <param name="columns">The columns to read, as <c>table.column</c>; null for all.</param>
    internal static async Task<List<string>> ReadRowsAsync(string database, List<string>? columns = null)
    {
        List<string> rows = [];
        await using var connection = new MySqlConnection(database);
        await connection.OpenAsync();
        foreach (
            var table in await QueryAsync(
                database,
                "SELECT TABLE_NAME FROM information_schema.TABLES WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME <> '__EFMigrationsHistory'"
            )
        )
        {
            await using var command = new MySqlCommand($"SELECT * FROM `{table}`", connection);
            await using var reader = await command.ExecuteReaderAsync();
            while (await reader.ReadAsync())
            {
                var values = Enumerable
                    .Range(0, reader.FieldCount)
                    .Where(column => !reader.IsDBNull(column))
                    .Where(column => columns is null || columns.Contains($"{table}.{reader.GetName(column)}"))
                    .OrderBy(reader.GetName, StringComparer.Ordinal)
                    .Select(column => $"{reader.GetName(column)}={Text(reader.GetValue(column))}");
                rows.Add($"{table} {string.Join(", ", values)}");
            }
        }

        return [.. rows.Order(StringComparer.Ordinal)];
    }

    /// <summary>Returns the first column of a query's result.</summary>
    internal static async Task<List<string>> QueryAsync(string database, string sql)
    {
        await using var connection = new MySqlConnection(database);
        await connection.OpenAsync();
        await using var command = new MySqlCommand(sql, connection);
        await using var reader = await command.ExecuteReaderAsync();
        List<string> values = [];
        while (await reader.ReadAsync())
            values.Add(Text(reader.GetValue(0)));
        return values;
    }

    private static string Text(object value) =>
        value switch
        {
            byte[] bytes => Convert.ToHexString(bytes),
            DateTime time => time.ToString("O", CultureInfo.InvariantCulture),
            DBNull => "NULL",
            _ => Convert.ToString(value, CultureInfo.InvariantCulture)!,
        };
}

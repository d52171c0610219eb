namespace ProductPlatform.Database.Schema;

/// <summary>
/// Defines the collations, so that searches and unique columns work the same on every server, whatever its default collation is. MySQL and
/// MariaDB use different names for the same rules. ASCII columns, which contain IDs and keys, have a binary collation. See
/// docs/contribute/decisions.md#one-sql-dialect-named-collations.
/// </summary>
public static class DatabaseCollation
{
    /// <summary>The collation of text on MySQL.</summary>
    public const string MySql = "utf8mb4_0900_ai_ci";

    /// <summary>The collation of text on MariaDB 10.10 and later. Like that of MySQL, it compares trailing spaces (NO PAD).</summary>
    public const string MariaDb = "utf8mb4_uca1400_nopad_ai_ci";

    /// <summary>Begins the names of the tables that a restore keeps. A migration must not change them.</summary>
    internal const string KeptPrefix = "__kept__";

    /// <summary>The table that exists while a restore is unfinished.</summary>
    internal const string KeptMarker = $"{KeptPrefix}$open";

    private const string CharacterSet = "utf8mb4";
    private const string Binary = "ascii_bin";

    /// <summary>
    /// Sets these collations on the database and all its columns at the end of every migration, even if no migration is pending. EF Core
    /// runs this code while it holds the migration lock. Columns that a migration creates have the server's default collation until then.
    /// </summary>
    internal static void UseNamedCollation(this DbContextOptionsBuilder options) =>
        options.UseAsyncSeeding((db, _, cancellationToken) => ApplyAsync(db, cancellationToken));

    private static async Task ApplyAsync(DbContext db, CancellationToken cancellationToken)
    {
        var isMariaDb = (await db.Database.SqlQuery<string>($"SELECT VERSION() AS Value").SingleAsync(cancellationToken)).Contains(
            "MariaDB",
            StringComparison.OrdinalIgnoreCase
        );
        var text = isMariaDb ? MariaDb : MySql;

        await ExecuteAsync(db, $"ALTER DATABASE CHARACTER SET {CharacterSet} COLLATE {text}", cancellationToken);

        // Selects only columns with another collation, because changing a collation rewrites the table.
        // Each view needs its own condition for the schema. Otherwise, MariaDB opens the tables of all databases.
        var columns = await db
            .Database.SqlQuery<Column>(
                $"""
                SELECT c.TABLE_NAME AS `Table`, c.COLUMN_NAME AS Name, c.COLUMN_TYPE AS Type, c.IS_NULLABLE = 'YES' AS IsNullable,
                    c.CHARACTER_SET_NAME = 'ascii' AS IsExact, c.COLUMN_DEFAULT AS DefaultValue
                FROM information_schema.COLUMNS c JOIN information_schema.TABLES t USING (TABLE_SCHEMA, TABLE_NAME)
                WHERE c.TABLE_SCHEMA = DATABASE() AND t.TABLE_SCHEMA = DATABASE() AND t.TABLE_TYPE = 'BASE TABLE'
                    AND c.COLLATION_NAME NOT LIKE '%\_bin' AND c.COLLATION_NAME <> {text}
                    AND LOCATE({KeptPrefix}, c.TABLE_NAME) <> 1
                """
            )
            .ToListAsync(cancellationToken);
        foreach (var table in columns.GroupBy(column => column.Table))
        {
            var changes = table.Select(column => $"MODIFY {GetDefinition(column, text, isMariaDb)}");
            try
            {
                await ExecuteAsync(db, $"ALTER TABLE {Quote(table.Key)} {string.Join(", ", changes)}", cancellationToken);
            }
            catch (MySqlException exception) when (exception.ErrorCode is MySqlErrorCode.DuplicateKeyEntry)
            {
                throw await CollationConflicts.ExplainAsync(db, text, cancellationToken) ?? exception;
            }
        }
    }

    /// <summary>Returns the complete definition of the column, because MODIFY drops every attribute that isn't repeated.</summary>
    private static string GetDefinition(Column column, string text, bool isMariaDb)
    {
        var collation = column.IsExact ? $"CHARACTER SET ascii COLLATE {Binary}" : $"CHARACTER SET {CharacterSet} COLLATE {text}";
        // MariaDB returns a default value as an SQL expression, MySQL as plain text.
        var value = column.DefaultValue switch
        {
            null => "",
            var expression when isMariaDb => $" DEFAULT {expression}",
            var literal => $" DEFAULT '{literal.Replace("'", "''", StringComparison.Ordinal)}'",
        };
        return $"{Quote(column.Name)} {column.Type} {collation}{(column.IsNullable ? "" : " NOT NULL")}{value}";
    }

    // The names come from the server's catalog. Identifiers can't be SQL parameters.
    private static Task<int> ExecuteAsync(DbContext db, string sql, CancellationToken cancellationToken) =>
        db.Database.ExecuteSqlRawAsync(
            sql.Replace("{", "{{", StringComparison.Ordinal).Replace("}", "}}", StringComparison.Ordinal),
            cancellationToken
        );

    internal static string Quote(string name) => $"`{name.Replace("`", "``", StringComparison.Ordinal)}`";

    private sealed record Column(string Table, string Name, string Type, bool IsNullable, bool IsExact, string? DefaultValue);
}

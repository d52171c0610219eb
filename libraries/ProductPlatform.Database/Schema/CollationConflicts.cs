namespace ProductPlatform.Database.Schema;

/// <summary>Finds values of unique columns that are different in the current collation and equal in another one.</summary>
internal static class CollationConflicts
{
    private const int MaxPerColumn = 5;

    /// <summary>Returns an exception that lists the conflicting values and says what to do; null when there are none.</summary>
    /// <param name="collation">A collation of utf8mb4.</param>
    internal static async Task<Exception?> ExplainAsync(DbContext db, string collation, CancellationToken cancellationToken)
    {
        var columns = await db
            .Database.SqlQuery<KeyColumn>(
                $"""
                SELECT s.TABLE_NAME AS `Table`, s.INDEX_NAME AS `Key`, s.COLUMN_NAME AS Name, c.CHARACTER_SET_NAME = 'utf8mb4' AS IsText
                FROM information_schema.STATISTICS s JOIN information_schema.COLUMNS c USING (TABLE_SCHEMA, TABLE_NAME, COLUMN_NAME)
                WHERE s.TABLE_SCHEMA = DATABASE() AND c.TABLE_SCHEMA = DATABASE() AND s.NON_UNIQUE = 0
                ORDER BY s.TABLE_NAME, s.INDEX_NAME, s.SEQ_IN_INDEX
                """
            )
            .ToListAsync(cancellationToken);
        List<string> conflicts = [];
        foreach (var key in columns.GroupBy(column => (column.Table, column.Key)).Where(key => key.Any(column => column.IsText ?? false)))
            conflicts.AddRange(await FindAsync(db, key.Key.Table, [.. key], collation, cancellationToken));
        return conflicts.Count == 0
            ? null
            : new ConfigurationException(
                "Some entries that must differ are equal in the collation that this version uses: "
                    + $"{string.Join("; ", conflicts)}. Change one entry of each pair, for example in the dashboard of the running "
                    + "version, and run 'migrate' again. No entry was changed."
            );
    }

    private static async Task<IEnumerable<string>> FindAsync(
        DbContext db,
        string table,
        KeyColumn[] key,
        string collation,
        CancellationToken cancellationToken
    )
    {
        var text = string.Join(", ", key.Where(column => column.IsText ?? false).Select(column => DatabaseCollation.Quote(column.Name)));
        var equal = key.Select(column => DatabaseCollation.Quote(column.Name) + (column.IsText ?? false ? $" COLLATE {collation}" : ""));
        // The names come from the server's catalog. Identifiers can't be SQL parameters.
        var sql = $"""
            SELECT GROUP_CONCAT(CONCAT('''', CONCAT_WS(' ', {text}), '''') SEPARATOR ' and ') AS Value FROM {DatabaseCollation.Quote(
                table
            )}
            WHERE {string.Join(" AND ", key.Select(column => $"{DatabaseCollation.Quote(column.Name)} IS NOT NULL"))}
            GROUP BY {string.Join(", ", equal)} HAVING COUNT(*) > 1 LIMIT {MaxPerColumn}
            """;
        var entries = await db.Database.SqlQueryRaw<string>(sql).ToListAsync(cancellationToken);
        return entries.Select(entry => $"{table} ({text.Replace("`", "", StringComparison.Ordinal)}): {entry}");
    }

    private sealed record KeyColumn(string Table, string Key, string Name, bool? IsText);
}

using Microsoft.EntityFrameworkCore;

namespace ProductPlatform.SystemTests.Releases;

/// <summary>The primary keys of a release's rows before the migration. A migration may convert all other values.</summary>
internal sealed class ReleasedRows(string database, List<string> keys, List<string> rows)
{
    internal static async Task<ReleasedRows> ReadAsync(string commit, string database)
    {
        var keys = await DatabaseImage.QueryAsync(
            database,
            """
            SELECT CONCAT(TABLE_NAME, '.', COLUMN_NAME) FROM information_schema.STATISTICS
            WHERE TABLE_SCHEMA = DATABASE() AND INDEX_NAME = 'PRIMARY'
            """
        );
        var rows = await DatabaseImage.ReadRowsAsync(database, keys);
        rows.RemoveAll(row => IsConverted(commit, table: row.Split(' ')[0]));
        Assert.NotEmpty(rows);
        return new ReleasedRows(database, keys, rows);
    }

    /// <summary>Asserts that each row still exists, and that the schema is that of a new database.</summary>
    internal async Task AssertMigratedAsync<TContext>()
        where TContext : DbContext
    {
        Assert.Empty(rows.Except(await DatabaseImage.ReadRowsAsync(database, keys)));
        Assert.Equal(await NewSchema.GetAsync<TContext>(), await DatabaseImage.ReadSchemaAsync(database));
    }

    /// <summary>Whether a migration replaces the rows of a table. Such a migration needs a test of its own.</summary>
    private static bool IsConverted(string commit, string table) =>
        (commit, table) is ("628535c", "group_permissions" or "user_permissions") or (_, "list_columns");
}

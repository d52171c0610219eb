using Microsoft.EntityFrameworkCore;

namespace ProductPlatform.SystemTests.Releases;

/// <summary>The values of a release's rows before the migration. They include those that no page or API shows, such as secrets.</summary>
internal sealed class ReleasedRows(string database, List<string> columns, List<string> rows)
{
    /// <summary>The columns whose values a migration converts. Such a migration needs a test of its own.</summary>
    private static readonly string[] ConvertedColumns =
    [
        // 'migrate' raises this counter after a restore, so that the APIs read their products again.
        "product_changes.changes",
    ];

    internal static async Task<ReleasedRows> ReadAsync(string commit, string database)
    {
        var columns = await DatabaseImage.QueryAsync(
            database,
            "SELECT CONCAT(TABLE_NAME, '.', COLUMN_NAME) FROM information_schema.COLUMNS WHERE TABLE_SCHEMA = DATABASE()"
        );
        columns.RemoveAll(ConvertedColumns.Contains);
        var rows = await DatabaseImage.ReadRowsAsync(database, columns);
        rows.RemoveAll(row => IsConverted(commit, table: row.Split(' ')[0]));
        Assert.NotEmpty(rows);
        return new ReleasedRows(database, columns, rows);
    }

    /// <summary>Asserts that each row still has its values, and that the schema is that of a new database.</summary>
    internal async Task AssertMigratedAsync<TContext>()
        where TContext : DbContext
    {
        var changed = rows.Except(await DatabaseImage.ReadRowsAsync(database, columns)).ToList();
        Assert.True(changed.Count == 0, $"The migration has changed or deleted these rows:\n{string.Join('\n', changed.Take(10))}");
        Assert.Equal(await NewSchema.GetAsync<TContext>(), await DatabaseImage.ReadSchemaAsync(database));
    }

    /// <summary>Whether a migration replaces the rows of a table. Such a migration needs a test of its own.</summary>
    private static bool IsConverted(string commit, string table) =>
        (commit, table) is ("628535c", "group_permissions" or "user_permissions") or (_, "list_columns");
}

namespace Admin.Data.Insights;

internal static class SumRows
{
    private const int MaxRowsPerStatement = 1000;

    /// <summary>Inserts rows, or adds their numbers to the existing ones.</summary>
    /// <param name="table">The table with the list of its columns.</param>
    /// <param name="additions">The assignments for a row that exists.</param>
    internal static async Task AddAsync(
        AdminDbContext db,
        string table,
        string additions,
        IEnumerable<object?[]> rows,
        CancellationToken cancellationToken
    )
    {
        foreach (var chunk in rows.Chunk(MaxRowsPerStatement))
        {
            var values = chunk.Select((row, number) => string.Join(", ", row.Select((_, column) => $"{{{number * row.Length + column}}}")));
            var statement = $"INSERT INTO {table} VALUES ({string.Join("), (", values)}) ON DUPLICATE KEY UPDATE {additions}";
            await db.Database.ExecuteSqlRawAsync(statement, chunk.SelectMany(row => row)!, cancellationToken);
        }
    }
}

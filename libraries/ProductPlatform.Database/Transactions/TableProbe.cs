using Microsoft.EntityFrameworkCore.Metadata;

namespace ProductPlatform.Database.Transactions;

/// <summary>Finds a table that is missing, incomplete, locked as a whole or forbidden. In a quiet shop, no request would show that for a long time.</summary>
internal static class TableProbe
{
    /// <summary>A statement can join up to 61 tables.</summary>
    private const int TablesPerStatement = 60;

    private static readonly TransactionOptions Options = new() { Retry = false, LockTimeout = TimeSpan.FromSeconds(1) };

    /// <returns>Null, or the first table that can't be used, with the cause.</returns>
    internal static async Task<string?> FindProblemAsync(DbContext db)
    {
        foreach (var tables in db.Model.GetRelationalModel().Tables.Chunk(TablesPerStatement))
        {
            if (await FindProblemAsync(db, tables) is { } problem)
                return problem;
        }

        return null;
    }

    private static async Task<string?> FindProblemAsync(DbContext db, ITable[] tables)
    {
        try
        {
            // Opens the tables as for a change, but reads and locks no row.
            var columns = string.Join(
                ", ",
                tables.SelectMany(table => table.Columns, (table, column) => $"`{table.Name}`.`{column.Name}`")
            );
            var names = string.Join(", ", tables.Select(table => $"`{table.Name}`"));
            var statement = $"SELECT {columns} FROM {names} WHERE FALSE FOR UPDATE";
            await db.InTransactionAsync(token => db.Database.ExecuteSqlRawAsync(statement, token), CancellationToken.None, Options);
            return null;
        }
        catch (Exception exception) when (DatabaseFailure.IsDatabaseError(exception))
        {
            if (tables is [var single])
                return $"the table {single.Name} can't be used: {DatabaseCause.Describe(exception)}";
        }

        foreach (var table in tables)
        {
            if (await FindProblemAsync(db, [table]) is { } problem)
                return problem;
        }

        return null;
    }
}

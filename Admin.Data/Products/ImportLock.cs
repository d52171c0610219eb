namespace Admin.Data.Products;

/// <summary>Lets one import save at a time. The import locks the only row of a table.</summary>
internal static class ImportLock
{
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(5);

    // An import compares its rows with the catalogue between two statements.
    private static readonly TransactionOptions Saving = new() { IdleTimeout = TimeSpan.FromMinutes(2) };

    /// <summary>Runs a transaction as soon as no other import saves. If it returns null, nothing is saved.</summary>
    internal static async Task<ImportResult?> InImportTransactionAsync(
        this AdminDbContext db,
        TimeProvider time,
        Func<CancellationToken, Task<ImportResult?>> operation,
        CancellationToken cancellationToken
    )
    {
        var started = time.GetTimestamp();
        while (true)
        {
            var (isLocked, result) = await db.InProductTransactionAsync(TryRunAsync, cancellationToken, Saving, commitsIf: run =>
                run.Result is not null
            );
            if (isLocked)
                return result;
        }

        async Task<(bool IsLocked, ImportResult? Result)> TryRunAsync(CancellationToken token)
        {
            try
            {
                await db.Database.ExecuteSqlAsync(
                    $"INSERT INTO current_import (id, done, total) VALUES (1, 0, 0) ON DUPLICATE KEY UPDATE id = id",
                    token
                );
            }
            catch (Exception exception) when (DatabaseFailure.IsLockTimeout(exception) && time.GetElapsedTime(started) < MaxWait)
            {
                return (false, null);
            }

            return (true, await operation(token));
        }
    }
}

/// <summary>Only version 1.4.0 uses the columns beside the ID.</summary>
internal sealed class CurrentImport
{
    public int Id { get; init; }
    public Guid? UploadId { get; init; }
    public int Done { get; init; }
    public int Total { get; init; }
}

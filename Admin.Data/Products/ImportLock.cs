using System.Data;

namespace Admin.Data.Products;

/// <summary>How many of its products an import has written.</summary>
public sealed record ImportProgress(int Done, int Total);

/// <summary>Lets one import save at a time. The import locks the only row of a table, and writes its progress into it.</summary>
public static class ImportLock
{
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(5);

    // An import compares its rows with the catalogue between two statements.
    private static readonly TransactionOptions Saving = new() { IdleTimeout = TimeSpan.FromMinutes(2) };

    // The progress isn't committed before the import is.
    private static readonly TransactionOptions Watching = new() { Isolation = IsolationLevel.ReadUncommitted, Retry = false };

    /// <summary>Returns the progress of the import of a file; null if it hasn't begun, for example because it waits for another one.</summary>
    public static Task<ImportProgress?> FindImportProgressAsync(this AdminDbContext db, Guid upload, CancellationToken cancellationToken) =>
        db.InTransactionAsync(
            token =>
                db.Set<CurrentImport>()
                    .Where(import => import.UploadId == upload)
                    .Select(import => new ImportProgress(import.Done, import.Total))
                    .SingleOrDefaultAsync(token),
            cancellationToken,
            Watching
        );

    /// <summary>Runs a transaction as soon as no other import saves. If it returns null, nothing is saved.</summary>
    internal static async Task<ImportResult?> InImportTransactionAsync(
        this AdminDbContext db,
        Guid? upload,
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
                    $"""
                    INSERT INTO current_import (id, upload_id, done, total) VALUES (1, {upload}, 0, 0)
                    ON DUPLICATE KEY UPDATE upload_id = VALUES(upload_id), done = 0, total = 0
                    """,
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

    internal static async Task<ImportProgress> AdvanceAsync(
        this AdminDbContext db,
        ImportProgress progress,
        int count,
        CancellationToken cancellationToken
    )
    {
        var next = progress with { Done = progress.Done + count };
        await db.Database.ExecuteSqlAsync($"UPDATE current_import SET done = {next.Done}, total = {next.Total}", cancellationToken);
        return next;
    }
}

internal sealed class CurrentImport
{
    public int Id { get; init; }

    /// <summary>The uploaded file; null for an import without a preview.</summary>
    public Guid? UploadId { get; init; }

    public int Done { get; init; }

    public int Total { get; init; }
}

using Microsoft.EntityFrameworkCore.Storage;

namespace ProductPlatform.Database.Transactions;

/// <summary>
/// Runs an operation as a part of the current transaction. A savepoint takes back an operation that fails, so its caller can continue.
/// The locks and the timeouts of the operation last until the transaction ends.
/// </summary>
internal static class InnerTransaction
{
    internal static async Task<T> RunAsync<T>(
        DbContext db,
        Func<CancellationToken, Task<T>> operation,
        TransactionOptions options,
        Predicate<T>? commitsIf,
        CancellationToken cancellationToken
    )
    {
        var transaction = db.Database.CurrentTransaction!;
        if (transaction.GetDbTransaction().IsolationLevel != options.Isolation)
        {
            throw new InvalidOperationException(
                "The current transaction has another isolation level. Run this operation before or after it."
            );
        }

        var savepoint = $"s{Guid.NewGuid():N}";
        var hadSavepoints = db.Database.AutoSavepointsEnabled;
        db.ChangeTracker.Clear();
        await db.Database.SetTimeoutsAsync(options.IdleTimeout, options.LockTimeout, cancellationToken);
        await transaction.CreateSavepointAsync(savepoint, cancellationToken);
        db.Database.AutoSavepointsEnabled = false;
        try
        {
            var result = await operation(cancellationToken);
            if (commitsIf?.Invoke(result) == false)
                await RollBackAsync();
            return result;
        }
        catch (Exception exception) when (!DatabaseFailure.HasEndedTransaction(exception))
        {
            await RollBackAsync();
            throw;
        }
        finally
        {
            db.Database.AutoSavepointsEnabled = hadSavepoints;
        }

        Task RollBackAsync()
        {
            db.ChangeTracker.Clear();
            return transaction.RollbackToSavepointAsync(savepoint, CancellationToken.None);
        }
    }
}

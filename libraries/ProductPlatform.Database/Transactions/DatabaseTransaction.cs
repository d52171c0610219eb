using System.Data;
using System.Runtime.CompilerServices;
using Microsoft.EntityFrameworkCore.Storage;

namespace ProductPlatform.Database.Transactions;

public sealed record TransactionOptions
{
    /// <summary>For <see cref="GroupCommit{TItem, TResult}"/>, where one item that waits for a lock must not delay the others for
    /// long.</summary>
    public static readonly TransactionOptions Group = new() { LockTimeout = TimeSpan.FromSeconds(2) };

    internal static readonly TransactionOptions Default = new();

    /// <summary>The default doesn't lock ranges. With the server's default level, changes of adjacent rows can deadlock.</summary>
    public IsolationLevel Isolation { get; init; } = IsolationLevel.ReadCommitted;

    /// <summary>How long a statement waits for a lock, in whole seconds.</summary>
    public TimeSpan LockTimeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The maximum time between two statements. After it, the server ends the transaction.</summary>
    public TimeSpan IdleTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>False for a caller that has its own retries and can detect whether an operation was committed.</summary>
    public bool Retry { get; init; } = true;
}

/// <summary>Runs transactions that are retried after transient errors, and never committed twice.</summary>
public static class DatabaseTransaction
{
    private static readonly ConditionalWeakTable<IDbContextTransaction, List<Action>> CommitActions = [];

    /// <summary>
    /// Runs <paramref name="operation"/> in a transaction and commits it. After a transient error, the operation runs again from the start,
    /// with an empty change tracker. If the context already has a transaction, the operation becomes a part of it, and isn't retried alone.
    /// </summary>
    /// <param name="commitsIf">Whether to keep the changes of an operation with this result; null to keep them always.</param>
    public static Task<T> InTransactionAsync<T>(
        this DbContext db,
        Func<CancellationToken, Task<T>> operation,
        CancellationToken cancellationToken,
        TransactionOptions? options = null,
        Predicate<T>? commitsIf = null
    )
    {
        if (db.ChangeTracker.HasChanges())
            throw new InvalidOperationException("The context has unsaved changes, which would be lost. Make them inside the transaction.");

        options ??= TransactionOptions.Default;
        if (db.Database.CurrentTransaction is not null)
            return InnerTransaction.RunAsync(db, operation, options, commitsIf, cancellationToken);

        var strategy = options.Retry ? db.Database.CreateExecutionStrategy() : new SingleAttempt(db);
        return strategy.ExecuteAsync(
            token =>
            {
                db.ChangeTracker.Clear();
                return RunOnceAsync(db, operation, options, token, commitsIf);
            },
            cancellationToken
        );
    }

    /// <summary>Runs an action after the current transaction is committed, or at once if there is none.</summary>
    public static void AfterCommit(this DbContext db, Action action)
    {
        if (db.Database.CurrentTransaction is { } transaction)
            CommitActions.GetOrCreateValue(transaction).Add(action);
        else
            action();
    }

    /// <summary>Runs queries on one connection, without a transaction. The pool would otherwise reset a connection for each of them.</summary>
    public static Task<T> OnOneConnectionAsync<T>(
        this DbContext db,
        Func<CancellationToken, Task<T>> read,
        CancellationToken cancellationToken
    ) =>
        db
            .Database.CreateExecutionStrategy()
            .ExecuteAsync(
                async token =>
                {
                    await db.Database.OpenConnectionAsync(token);
                    try
                    {
                        return await read(token);
                    }
                    finally
                    {
                        await db.Database.CloseConnectionAsync();
                    }
                },
                cancellationToken
            );

    internal static async Task<T> RunOnceAsync<T>(
        DbContext db,
        Func<CancellationToken, Task<T>> operation,
        TransactionOptions options,
        CancellationToken cancellationToken,
        Predicate<T>? commitsIf = null
    )
    {
        // The ID is only needed to check the outcome of the commit.
        var id = options.Retry ? Guid.CreateVersion7() : (Guid?)null;
        T result = default!;
        var committing = false;
        List<Action>? afterCommit = null;
        try
        {
            var started = await db.Database.BeginTransactionAsync(options.Isolation, cancellationToken);
            await using var transaction = new PooledTransaction(db, started);

            // The transaction is committed or rolled back as a whole. Savepoints would cost two round trips for each save.
            db.Database.AutoSavepointsEnabled = false;
            await db.Database.SetTimeoutsAsync(options.IdleTimeout, options.LockTimeout, cancellationToken, id);
            result = await operation(cancellationToken);
            if (commitsIf?.Invoke(result) == false)
            {
                db.ChangeTracker.Clear();
                return result;
            }

            CommitActions.TryGetValue(started, out afterCommit);
            committing = true;
            // The outcome of a cancelled commit would be unknown.
            await transaction.CommitAsync(CancellationToken.None);
        }
        catch (Exception exception) when (committing && id is not null && !DatabaseFailure.IsRefused(exception))
        {
            if (!await CommitLookup.WasCommittedAsync(db, id.Value, exception))
                throw;
        }

        afterCommit?.ForEach(action => action());
        return result;
    }

    /// <summary>EF Core requires an execution strategy for transactions, also without retries.</summary>
    private sealed class SingleAttempt(DbContext db) : ExecutionStrategy(db, maxRetryCount: 0, maxRetryDelay: TimeSpan.Zero)
    {
        protected override bool ShouldRetryOn(Exception exception) => false;
    }
}

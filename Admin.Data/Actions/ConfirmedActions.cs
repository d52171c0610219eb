using System.Text.Json;

namespace Admin.Data.Actions;

public enum ActionState
{
    /// <summary>This call has run the action.</summary>
    Ran,

    /// <summary>An earlier call has done it.</summary>
    Repeated,

    /// <summary>An earlier call has begun it, and there is no result yet.</summary>
    Unfinished,

    /// <summary>An earlier call has used the same ID for other content.</summary>
    OtherContent,
}

/// <param name="Result">The result of the call that has done the action; null if it has refused the request, or hasn't finished.</param>
public sealed record ActionOutcome<T>(ActionState State, T? Result = null)
    where T : class;

/// <summary>
/// Runs each action once, however often and on whichever replica it is requested. An effect returns the answer to its repetitions, or null
/// if it has refused the request, which leaves the key unused. The cancellation token only ends the wait for an earlier call.
/// </summary>
public sealed class ConfirmedActions(AdminDbContext db, TimeProvider time)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    // An effect can convert pictures or read a large file between two statements. Its changes set shorter timeouts.
    private static readonly TransactionOptions Options = new() { IdleTimeout = TimeSpan.FromMinutes(5) };

    private DateTime Now => time.GetUtcNow().UtcDateTime;

    /// <summary>Saves the key, all changes of this context and the result in one transaction.</summary>
    /// <param name="effect">Runs again if the transaction is retried.</param>
    /// <param name="maxWait">How long to wait for an earlier call. Its row is locked until it ends.</param>
    public async Task<ActionOutcome<T>> RunAsync<T>(
        ActionKey key,
        Func<Task<T?>> effect,
        TimeSpan maxWait,
        CancellationToken cancellationToken
    )
        where T : class
    {
        var started = time.GetTimestamp();
        while (true)
        {
            var outcome = await db.InTransactionAsync(
                async _ =>
                {
                    // The effect can catch the error of a save, which must then leave nothing behind.
                    db.Database.AutoSavepointsEnabled = true;
                    db.RunningAction = key;
                    try
                    {
                        return await RunInCurrentTransactionAsync(key, effect);
                    }
                    finally
                    {
                        db.RunningAction = null;
                    }
                },
                CancellationToken.None,
                Options
            );
            if (outcome.State != ActionState.Unfinished || time.GetElapsedTime(started) >= maxWait)
                return outcome;

            await Task.Delay(PollInterval, time, cancellationToken);
        }
    }

    /// <summary>Saves a further key for a running action. It waits for an earlier call only as long as for any lock.</summary>
    public async Task<ActionOutcome<T>> RunInCurrentTransactionAsync<T>(ActionKey key, Func<Task<T?>> effect)
        where T : class => await TryClaimAsync(key) ? await FinishAsync(key, await effect()) : await ReadAsync<T>(key);

    /// <summary>Reads the result of an earlier call. An unused key counts as unfinished, because a running call isn't visible.</summary>
    public async Task<ActionOutcome<T>> ReadAsync<T>(ActionKey key)
        where T : class => ToOutcome<T>(key, await FindAsync(key));

    /// <summary>
    /// Commits the key before an effect that a transaction can't take back, such as a mail. If the effect throws or its process ends, the
    /// action stays unfinished, and is never repeated.
    /// </summary>
    /// <param name="maxDuration">How long after the start of an earlier call its result is still awaited.</param>
    public async Task<ActionOutcome<T>> RunWithoutTransactionAsync<T>(
        ActionKey key,
        Func<Task<T?>> effect,
        TimeSpan maxDuration,
        CancellationToken cancellationToken
    )
        where T : class
    {
        while (!await db.InTransactionAsync(_ => TryClaimAsync(key), CancellationToken.None))
        {
            // A missing row was refused just now, so the next claim succeeds.
            if (await FindAsync(key) is { } earlier && (earlier.Result is not null || Now - earlier.StartedAt >= maxDuration))
                return ToOutcome<T>(key, earlier);

            await Task.Delay(PollInterval, time, cancellationToken);
        }

        return await FinishAsync(key, await effect());
    }

    private async Task<bool> TryClaimAsync(ActionKey key)
    {
        try
        {
            return 1
                == await db.Database.ExecuteSqlAsync(
                    $"""
                    INSERT IGNORE INTO confirmed_actions (id, content, started_at, form_id)
                    VALUES ({key.Id}, {key.Content}, {Now}, {key.FormId})
                    """
                );
        }
        catch (Exception exception) when (DatabaseFailure.IsLockTimeout(exception))
        {
            return false;
        }
    }

    private async Task<ActionOutcome<T>> FinishAsync<T>(ActionKey key, T? result)
        where T : class
    {
        var claim = db.Set<ConfirmedAction>().Where(action => action.Id == key.Id);
        if (result is null)
        {
            await claim.ExecuteDeleteAsync();
        }
        else
        {
            var json = JsonSerializer.Serialize(result);
            if (await claim.ExecuteUpdateAsync(set => set.SetProperty(action => action.Result, json)) == 0)
                throw new InvalidOperationException("The transaction of an action has ended early. An effect must not ignore a deadlock.");
        }

        return new ActionOutcome<T>(ActionState.Ran, result);
    }

    private Task<ConfirmedAction?> FindAsync(ActionKey key) =>
        db.Set<ConfirmedAction>().AsNoTracking().SingleOrDefaultAsync(action => action.Id == key.Id);

    private static ActionOutcome<T> ToOutcome<T>(ActionKey key, ConfirmedAction? earlier)
        where T : class =>
        earlier switch
        {
            null or { Result: null } => new(ActionState.Unfinished),
            _ when earlier.Content != key.Content => new(ActionState.OtherContent),
            _ => new(ActionState.Repeated, JsonSerializer.Deserialize<T>(earlier.Result)),
        };
}

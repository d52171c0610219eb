namespace ProductPlatform.Messaging.Receiving;

/// <summary>The messages of a committed transaction.</summary>
/// <param name="Applied">Messages whose effect was committed.</param>
/// <param name="Duplicates">Messages that were applied before.</param>
/// <param name="Undecided">Messages to retry soon, because it is not yet known whether they were applied.</param>
internal sealed record CommittedBatch(List<Delivery> Applied, List<Delivery> Duplicates, List<Delivery> Undecided);

/// <summary>Stores the effects of a batch and the IDs of its messages in one transaction.</summary>
internal sealed partial class BatchTransaction<TContext, TEvent>(
    IServiceScopeFactory scopes,
    IBatchHandler<TContext, TEvent> handler,
    TimeProvider time,
    ILogger<BatchTransaction<TContext, TEvent>> logger
)
    where TContext : DbContext
    where TEvent : class, IIncomingEvent<TEvent>
{
    /// <summary>
    /// A consumer acknowledges its messages and deletes their rows soon after the commit. A row that is older than this belongs to a
    /// consumer that failed.
    /// </summary>
    private static readonly TimeSpan MaxAcknowledgeTime = TimeSpan.FromSeconds(30);

    private const int MaxLostRaces = 3;

    /// <param name="lockWait">The lock timeout of a statement, in whole seconds. It must be shorter than the command timeout.</param>
    internal async Task<CommittedBatch> CommitAsync(IReadOnlyList<Delivery> batch, TimeSpan lockWait, CancellationToken cancellationToken)
    {
        // The caller decides when to retry after a failure, because other messages are waiting.
        var options = new TransactionOptions { LockTimeout = lockWait, Retry = false };
        for (var lostRaces = 0; ; lostRaces++)
        {
            await using var scope = scopes.CreateAsyncScope();
            var db = scope.ServiceProvider.GetRequiredService<TContext>();
            try
            {
                return await db.InTransactionAsync(token => ApplyAsync(db, batch, token), cancellationToken, options);
            }
            catch (Exception exception) when (DatabaseFailure.IsDuplicate(exception, "PRIMARY") && lostRaces < MaxLostRaces)
            {
                // Another consumer has added an ID to the inbox meanwhile, such as that of a removed like. The next attempt finds it.
            }
        }
    }

    /// <summary>
    /// Deletes the rows of acknowledged messages that have no ID. If the database is unavailable, the rows remain. They have no effect,
    /// unless a message with the same content is redelivered that was not applied.
    /// </summary>
    internal async Task DeleteAcknowledgedAsync(IEnumerable<Delivery> acknowledged)
    {
        var ids = acknowledged.Where(delivery => !delivery.HasMessageId).Select(delivery => delivery.Id).ToList();
        if (ids.Count == 0)
            return;

        try
        {
            await using var scope = scopes.CreateAsyncScope();
            var db = scope.ServiceProvider.GetRequiredService<TContext>();
            await db.Set<UnacknowledgedMessage>().Where(row => ids.Contains(row.DeliveryId)).ExecuteDeleteAsync(CancellationToken.None);
        }
        catch (Exception exception) when (DatabaseFailure.IsDatabaseError(exception))
        {
            Log.RowsNotDeleted(logger, ids.Count, exception.GetBaseException().Message);
        }
    }

    private async Task<CommittedBatch> ApplyAsync(TContext db, IReadOnlyList<Delivery> batch, CancellationToken cancellationToken)
    {
        CommittedBatch result = new([], [], []);
        var now = time.GetUtcNow().UtcDateTime;
        var ids = batch.Select(delivery => delivery.Id).ToList();
        var known = await db.Set<InboxMessage>()
            .Where(row => ids.Contains(row.MessageId))
            .Select(row => row.MessageId)
            .Concat(db.Set<UnacknowledgedMessage>().Where(row => ids.Contains(row.DeliveryId)).Select(row => row.DeliveryId))
            .ToHashSetAsync(cancellationToken);
        foreach (var delivery in batch)
        {
            // Add returns false for an ID that is already known, including a duplicate in this batch.
            var wasApplied = known.Add(delivery.Id) ? await WasAppliedAsync(db, delivery, now, cancellationToken) : true;
            if (wasApplied == true)
                result.Duplicates.Add(delivery);
            else if (wasApplied is null || result.Undecided.Exists(delivery.MustFollow))
                result.Undecided.Add(delivery);
            else
                result.Applied.Add(delivery);
        }

        db.AddRange(
            result.Applied.Select(delivery =>
                delivery.HasMessageId
                    ? (object)new InboxMessage(delivery.Id, now)
                    : new UnacknowledgedMessage(delivery.Id, Fingerprints.Create(delivery.Properties, delivery.Body), now)
            )
        );
        await handler.HandleAsync(db, [.. result.Applied.Select(delivery => (TEvent)delivery.Event!)], cancellationToken);
        await db.InsertAddedAsync<InboxMessage>(cancellationToken);
        await db.SaveChangesAsync(cancellationToken);
        return result;
    }

    /// <summary>
    /// Finds out whether an earlier delivery of a message without an ID was applied and not acknowledged. The row of that delivery is then
    /// assigned to this one.
    /// </summary>
    /// <returns>Null if another consumer has applied such a message and may be about to acknowledge it.</returns>
    private static async Task<bool?> WasAppliedAsync(TContext db, Delivery delivery, DateTime now, CancellationToken cancellationToken)
    {
        if (delivery.HasMessageId || !delivery.IsRedelivered)
            return false;

        // Force the index, because a scan would lock the rows of all other consumers.
        var fingerprint = Fingerprints.Create(delivery.Properties, delivery.Body);
        var assigned = await db.Database.ExecuteSqlAsync(
            $"""
            UPDATE inbox_unacknowledged FORCE INDEX (ix_inbox_unacknowledged_fingerprint)
            SET delivery_id = {delivery.Id}, applied_at = {now}
            WHERE fingerprint = {fingerprint} AND applied_at < {now - MaxAcknowledgeTime} LIMIT 1
            """,
            cancellationToken
        );
        if (assigned > 0)
            return true;

        return await db.Set<UnacknowledgedMessage>().AnyAsync(row => row.Fingerprint == fingerprint, cancellationToken) ? null : false;
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "The inbox rows of {Count} acknowledged messages without an ID could not be deleted: {Problem}")]
        internal static partial void RowsNotDeleted(ILogger logger, int count, string problem);
    }
}

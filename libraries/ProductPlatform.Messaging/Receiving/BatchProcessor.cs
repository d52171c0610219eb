using ProductPlatform.ServiceDefaults.Monitoring;

namespace ProductPlatform.Messaging.Receiving;

/// <summary>The result of one attempt to apply a batch.</summary>
internal sealed class BatchResult
{
    /// <summary>The committed messages, or null if the attempt failed.</summary>
    internal CommittedBatch? Committed { get; set; }

    /// <summary>Messages to retry later.</summary>
    internal List<Delivery> Postponed { get; } = [];

    /// <summary>Messages to move to the dead-letter queue.</summary>
    internal List<Delivery> Dead { get; } = [];

    /// <summary>After a failure, smaller batches to apply now.</summary>
    internal List<List<Delivery>> Parts { get; } = [];
}

/// <summary>
/// Applies a batch in one transaction. If that fails, it divides the batch by product, and then into single messages, so that an invalid
/// message does not affect the others.
/// </summary>
internal sealed partial class BatchProcessor<TContext, TEvent>(
    string queue,
    BatchTransaction<TContext, TEvent> transaction,
    IServiceScopeFactory scopes,
    IOptions<MessagingOptions> options,
    MessagingMetrics metrics,
    TimeProvider time,
    ILogger<BatchProcessor<TContext, TEvent>> logger
)
    where TContext : DbContext
    where TEvent : class, IIncomingEvent<TEvent>
{
    private static readonly TimeSpan LockWait = TimeSpan.FromSeconds(5);

    /// <summary>The lock timeout for postponed messages. It is shorter, so that they do not delay the others.</summary>
    private static readonly TimeSpan PostponedLockWait = TimeSpan.FromSeconds(1);

    private readonly LastingFailure _waits = new(time);
    private readonly LastingFailure _failures = new(time);

    /// <summary>
    /// The number of committed messages. If it increases while a message fails, the message is the cause and not the database.
    /// </summary>
    private long _committed;

    /// <param name="postponed">Messages of the queue that wait for a retry. Messages that must follow one of them are postponed
    /// too.</param>
    /// <param name="waiting">Cancels the wait for the database, when the process stops.</param>
    /// <exception cref="OperationCanceledException">One of the tokens was cancelled. The broker redelivers the messages, and the inbox
    /// detects those that were committed.</exception>
    internal async Task<BatchResult> ApplyAsync(
        List<Delivery> batch,
        List<Delivery> postponed,
        CancellationToken waiting,
        CancellationToken cancellationToken
    )
    {
        BatchResult result = new();
        List<Delivery> ready = [];
        foreach (var delivery in batch)
        {
            if (!TryParse(delivery))
            {
                result.Dead.Add(delivery);
            }
            else if (postponed.Concat(result.Postponed).FirstOrDefault(delivery.MustFollow) is { } other)
            {
                delivery.DueAt = other.DueAt;
                result.Postponed.Add(delivery);
            }
            else
            {
                ready.Add(delivery);
            }
        }

        if (ready.Count == 0)
            return result;

        using var trace = new BatchTrace(queue, ready);
        try
        {
            var lockWait = ready.Exists(delivery => delivery.Postponements > 0) ? PostponedLockWait : LockWait;
            result.Committed = await transaction.CommitAsync(ready, lockWait, cancellationToken);
            _committed += result.Committed.Applied.Count + result.Committed.Duplicates.Count;
            Postpone(result.Committed.Undecided, result);
            if (postponed.Count == 0 && _waits.End())
                Log.Continued(logger, queue);
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
        {
            // Catch everything: a failing message must not stop the consumer.
            var cause = DatabaseCause.Describe(exception);
            trace.Fail(cause);
            ready.ForEach(delivery => delivery.WaitReason = cause);
            var waited = await DatabaseAvailability.WaitAsync<TContext>(scopes, time, logger, waiting);
            if (ready is [var single])
                HandleFailure(single, exception, waited, result);
            else
                Divide(ready, exception, waited, result);
        }

        return result;
    }

    /// <summary>Reads the event. If the message is invalid, it becomes a dead letter.</summary>
    private bool TryParse(Delivery delivery)
    {
        try
        {
            delivery.Event ??= new IncomingMessage(delivery.Properties, delivery.Body).Read<TEvent>(queue);
            return true;
        }
        catch (InvalidMessageException exception)
        {
            delivery.DeadReason = exception.Message;
            return false;
        }
    }

    private void Divide(List<Delivery> batch, Exception failure, bool waited, BatchResult result)
    {
        Log.BatchFailed(logger, queue, batch.Count, failure);
        var products = batch.GroupBy(delivery => delivery.Event!.ProductId).Select(product => product.ToList()).ToList();
        if (products.Count > 1)
            result.Parts.AddRange(products);
        // All messages of a product need the same lock, so the others would time out too.
        else if (DatabaseFailure.GetKind(failure) == FailureKind.Transient && !waited)
            WaitForDatabase(batch, failure, result);
        else
            result.Parts.AddRange(batch.Select(delivery => new List<Delivery> { delivery }));
    }

    /// <summary>Counts a failed attempt if the message caused it: the database works, and other messages succeed.</summary>
    private void HandleFailure(Delivery delivery, Exception failure, bool waited, BatchResult result)
    {
        var isCausedByMessage =
            !waited
            && DatabaseFailure.GetKind(failure) switch
            {
                FailureKind.Message => true,
                FailureKind.Database => delivery.CommittedBefore is { } before && _committed > before,
                _ => false,
            };
        delivery.CommittedBefore = _committed;
        if (!isCausedByMessage)
        {
            WaitForDatabase([delivery], failure, result);
            return;
        }

        delivery.Failures++;
        delivery.FirstFailure ??= time.GetUtcNow();
        var level = _failures.Add($"{delivery.Id}");
        Log.MessageFailed(logger, level, queue, delivery.PrintableId, delivery.Failures, failure);
        if (delivery.Failures >= options.Value.MaxAttempts)
        {
            var cause = DatabaseFailure.IsDatabaseError(failure) ? $": {DatabaseCause.Describe(failure)}" : "";
            delivery.DeadReason = $"failed {delivery.Failures} times, at last with {failure.GetType().Name}{cause}";
            result.Dead.Add(delivery);
            return;
        }

        metrics.CountRetry(queue);
        Postpone([delivery], result);
    }

    /// <summary>Postpones messages of one product without counting a failure against them.</summary>
    private void WaitForDatabase(List<Delivery> deliveries, Exception failure, BatchResult result)
    {
        var product = deliveries[0].Event!.ProductId;
        var cause = DatabaseCause.Describe(failure);
        var level = _waits.Add($"{product} {cause}");
        var problem = UntrustedText.Printable(failure.GetBaseException().Message);
        Log.WaitingForDatabase(logger, level, queue, deliveries[0].PrintableId, product, cause, problem);
        deliveries.ForEach(_ => metrics.CountRetry(queue));
        Postpone(deliveries, result);
    }

    private void Postpone(List<Delivery> deliveries, BatchResult result)
    {
        var now = time.GetUtcNow();
        deliveries.ForEach(delivery => delivery.Postpone(now));
        result.Postponed.AddRange(deliveries);
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Debug, "{Count} messages of '{Queue}' could not be applied together. Applying them in smaller groups.")]
        internal static partial void BatchFailed(ILogger logger, string queue, int count, Exception failure);

        [LoggerMessage("Attempt {Attempt} to process message {MessageId} of '{Queue}' failed.")]
        internal static partial void MessageFailed(
            ILogger logger,
            LogLevel level,
            string queue,
            string? messageId,
            int attempt,
            Exception failure
        );

        [LoggerMessage("Message {MessageId} of '{Queue}' for product {Product} is waiting for the database: {Cause}. {Problem}")]
        internal static partial void WaitingForDatabase(
            ILogger logger,
            LogLevel level,
            string queue,
            string? messageId,
            int product,
            string cause,
            string problem
        );

        [LoggerMessage(LogLevel.Information, "No message of '{Queue}' waits for the database anymore.")]
        internal static partial void Continued(ILogger logger, string queue);
    }
}

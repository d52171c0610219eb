namespace ProductPlatform.Messaging.Publishing;

/// <summary>
/// Decides when the relay repeats refused events, and logs the refusals. The events of a full queue share one pause, which stays short while
/// the queue takes some of them. With a growing delay for each event, the queue would be empty most of the time.
/// </summary>
internal sealed partial class RefusedEvents(TimeProvider time, ILogger logger)
{
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan LogInterval = TimeSpan.FromMinutes(1);

    private readonly Dictionary<string, (int Failures, long Started, TimeSpan Length)> _pauses = [];
    private readonly Dictionary<(string Exchange, string Refusal), long> _lastLogged = [];

    /// <summary>Returns the exchanges whose refused events must wait. New events don't wait, so other consumers receive them in time.</summary>
    internal List<string> GetPausedExchanges() =>
        [.. _pauses.Where(pause => time.GetElapsedTime(pause.Value.Started) < pause.Value.Length).Select(pause => pause.Key)];

    internal async Task RecordAsync(OutboxTable outbox, OutboxRouter router, List<OutboxMessage> due, PublishOutcome[] outcomes)
    {
        foreach (var confirmed in due.Where((_, i) => outcomes[i].Confirmed))
            _pauses.Remove(confirmed.Exchange);

        var groups = due.Zip(outcomes, (message, outcome) => (Message: message, outcome.Refusal))
            .Where(entry => entry.Refusal is not null)
            .GroupBy(entry => (entry.Message.Exchange, entry.Refusal!), entry => entry.Message);
        foreach (var messages in groups)
        {
            var (exchange, refusal) = messages.Key;
            Report(exchange, refusal);
            if (router.RepeatsDirectly(exchange, refusal))
                await outbox.MarkAsync(messages, refusal);
            else
                await outbox.PostponeAsync(messages, refusal);

            if (refusal == Refusals.ByOwnQueue)
            {
                var failures = _pauses.GetValueOrDefault(exchange).Failures + 1;
                _pauses[exchange] = (failures, time.GetTimestamp(), Backoff.GetDelay(failures, FirstPause, MaxPause));
            }
        }
    }

    private void Report(string exchange, string refusal)
    {
        if (_lastLogged.TryGetValue((exchange, refusal), out var last) && time.GetElapsedTime(last) < LogInterval)
            return;

        _lastLogged[(exchange, refusal)] = time.GetTimestamp();
        if (refusal == Refusals.Returned)
            Log.Returned(logger, exchange);
        else if (refusal == Refusals.ByOwnQueue)
            Log.RefusedByOwnQueue(logger, Topology.FindQueue(exchange));
        else
            Log.RefusedByAnyQueue(logger, exchange);
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "No queue is bound to the exchange {Exchange}. Its events stay in the outbox.")]
        internal static partial void Returned(ILogger logger, string exchange);

        [LoggerMessage(
            LogLevel.Warning,
            "The queue {Queue} is full or unavailable. Its events stay in the outbox. Check its worker and its length limit."
        )]
        internal static partial void RefusedByOwnQueue(ILogger logger, string? queue);

        [LoggerMessage(
            LogLevel.Warning,
            "A queue of the exchange {Exchange} refuses events. If it belongs to another program, that program misses them. "
                + "To find it, run: rabbitmqctl list_queues name messages arguments policy"
        )]
        internal static partial void RefusedByAnyQueue(ILogger logger, string exchange);
    }
}

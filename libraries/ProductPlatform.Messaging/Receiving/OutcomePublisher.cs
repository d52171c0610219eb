using System.Threading.Channels;
using ProductPlatform.ServiceDefaults.Monitoring;

namespace ProductPlatform.Messaging.Receiving;

/// <summary>Publishes dead letters and the outcomes of replays in the background, so that a slow broker delays no messages.</summary>
internal sealed partial class OutcomePublisher(
    string queue,
    BrokerSession session,
    DeliveryQueue deliveries,
    MessagingOptions options,
    MessagingMetrics metrics,
    TimeProvider time,
    ILogger logger
) : IAsyncDisposable
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1);

    private readonly Channel<(Delivery Delivery, ReplayOutcome Outcome)> _waiting = Channel.CreateUnbounded<(Delivery, ReplayOutcome)>();
    private readonly CancellationTokenSource _ending = new();
    private readonly LastingFailure _failure = new(time);
    private DeadLetterChannel? _channel;
    private Task? _publishing;

    /// <summary>Moves unacknowledged messages to the dead-letter queue, and then acknowledges them.</summary>
    internal void MoveToDeadLetters(List<Delivery> dead) => Add(dead, ReplayOutcome.Failed);

    /// <summary>Reports the outcome of those acknowledged messages that an operator replayed.</summary>
    internal void Report(List<Delivery> acknowledged, ReplayOutcome outcome) =>
        Add(acknowledged.Where(delivery => GetReplayQueue(delivery) is not null), outcome);

    /// <summary>Waits until all messages are published. Messages cannot be added afterwards.</summary>
    internal Task FinishAsync(CancellationToken cancellationToken)
    {
        _waiting.Writer.TryComplete();
        return _publishing?.WaitAsync(cancellationToken) ?? Task.CompletedTask;
    }

    public async ValueTask DisposeAsync()
    {
        await _ending.CancelAsync();
        if (_publishing is not null)
            await _publishing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        await CloseChannelAsync();
        _ending.Dispose();
    }

    private void Add(IEnumerable<Delivery> added, ReplayOutcome outcome)
    {
        foreach (var delivery in added)
        {
            _waiting.Writer.TryWrite((delivery, outcome));
            _publishing ??= Task.Run(PublishAllAsync);
        }
    }

    private async Task PublishAllAsync()
    {
        while (await _waiting.Reader.WaitToReadAsync(_ending.Token))
        {
            var dead = TakeDeadLetters();
            if (dead.Count == 0 && _waiting.Reader.TryRead(out var applied))
            {
                await ReportAsync(applied.Delivery, applied.Outcome);
                continue;
            }

            List<Delivery> stored = [];
            Exception? problem = null;
            try
            {
                await StoreAsync(dead, stored);
            }
            catch (Exception exception) when (!_ending.IsCancellationRequested)
            {
                // Catch everything: the other messages are retried.
                problem = exception;
            }

            await deliveries.AcknowledgeAsync(stored, _ending.Token);
            foreach (var delivery in stored)
            {
                RecordDeadLetter(delivery);
                await ReportAsync(delivery, ReplayOutcome.Failed);
            }

            if (problem is null)
            {
                _failure.End();
                continue;
            }

            var reason = BrokerFailure.GetReason(problem);
            var level = _failure.Add(reason);
            Log.NotStored(logger, level, dead.Count - stored.Count, queue, reason);
            dead.ForEach(delivery => delivery.WaitReason = "the dead-letter queue doesn't take it");
            await CloseChannelAsync();
            await Task.Delay(RetryDelay, time, _ending.Token);
            Add(dead.Except(stored), ReplayOutcome.Failed);
        }
    }

    /// <summary>Adds a failed span and a log entry to the trace of the message, with the reason in its header.</summary>
    private void RecordDeadLetter(Delivery delivery)
    {
        var reason = UntrustedText.Printable(delivery.DeadReason);
        using var trace = new BatchTrace(queue, [delivery], operation: "dead-letter");
        trace.Fail(reason);
        metrics.CountDeadLetter(queue);
        Log.DeadLettered(logger, queue, delivery.PrintableId, reason);
    }

    /// <summary>
    /// Takes the next dead letters. A large message is moved separately: if the broker rejects its size, it closes the channel, and the
    /// outcome of other messages would be unknown.
    /// </summary>
    private List<Delivery> TakeDeadLetters()
    {
        List<Delivery> dead = [];
        while (
            dead.Count < options.BatchSize
            && !dead.Exists(delivery => delivery.IsTooLarge)
            && _waiting.Reader.TryPeek(out var next)
            && next.Outcome == ReplayOutcome.Failed
            && (dead.Count == 0 || !next.Delivery.IsTooLarge)
        )
        {
            dead.Add(next.Delivery);
            _waiting.Reader.TryRead(out _);
        }

        return dead;
    }

    private async Task StoreAsync(List<Delivery> dead, List<Delivery> stored)
    {
        _channel ??= await DeadLetterChannel.OpenAsync(session, options, _ending.Token);
        var storing = _channel.StoreAsync(queue, dead, stored, time.GetUtcNow());
        var timeout = Task.Delay(options.ConfirmTimeout, time, _ending.Token);
        if (await Task.WhenAny(storing, timeout) == timeout && timeout.IsCompletedSuccessfully)
            Log.Unconfirmed(logger, dead.Count, queue);

        await storing.WaitAsync(_ending.Token);
    }

    private async Task ReportAsync(Delivery delivery, ReplayOutcome outcome)
    {
        if (GetReplayQueue(delivery) is not { } replayQueue)
            return;

        try
        {
            _channel ??= await DeadLetterChannel.OpenAsync(session, options, _ending.Token);
            var message = new ReplayOutcomeMessage(delivery.Properties.MessageId!, outcome, delivery.DeadReason);
            await _channel.ReportAsync(replayQueue, message).AsTask().WaitAsync(_ending.Token);
        }
        catch (Exception exception) when (!_ending.IsCancellationRequested)
        {
            // Catch everything: a lost report has no effect on the message.
            Log.NotReported(logger, UntrustedText.Printable(replayQueue), exception.Message);
            await CloseChannelAsync();
        }
    }

    private static string? GetReplayQueue(Delivery delivery) =>
        delivery.HasMessageId
        && delivery.Properties.ReadText(MessageHeaders.ReplayQueue) is { } replayQueue
        && Topology.IsReplayQueue(replayQueue)
            ? replayQueue
            : null;

    private async Task CloseChannelAsync()
    {
        if (_channel is { } channel)
            await channel.DisposeAsync();

        _channel = null;
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Error, "Message {MessageId} of '{Queue}' is in the dead-letter queue: {Reason}")]
        internal static partial void DeadLettered(ILogger logger, string queue, string? messageId, string? reason);

        [LoggerMessage(
            "{Count} dead letters of '{Queue}' could not be stored in the dead-letter queue and stay unacknowledged. Retrying: {Problem}"
        )]
        internal static partial void NotStored(ILogger logger, LogLevel level, int count, string queue, string problem);

        [LoggerMessage(
            LogLevel.Warning,
            "The broker has not confirmed {Count} dead letters of '{Queue}' yet. They stay unacknowledged until it does. Other messages are still processed."
        )]
        internal static partial void Unconfirmed(ILogger logger, int count, string queue);

        [LoggerMessage(LogLevel.Debug, "The outcome of a replayed message could not be sent to '{Queue}': {Problem}")]
        internal static partial void NotReported(ILogger logger, string queue, string problem);
    }
}

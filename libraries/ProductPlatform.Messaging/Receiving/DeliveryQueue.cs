using System.Threading.Channels;
using RabbitMQ.Client.Events;

namespace ProductPlatform.Messaging.Receiving;

/// <summary>Buffers delivered and postponed messages. The prefetch count and <see cref="LargeMessages"/> limit its size.</summary>
internal sealed class DeliveryQueue(IChannel channel, MessagingOptions options, TimeProvider time) : IDisposable
{
    /// <summary>With less time between two batches, an incomplete batch waits longer, because each transaction costs as much as many
    /// messages.</summary>
    private static readonly TimeSpan BusyInterval = TimeSpan.FromMilliseconds(100);

    private const int MaxBusyDelays = 10;

    private readonly CancellationTokenSource _ended = new();
    private readonly Channel<Delivery> _arrived = Channel.CreateUnbounded<Delivery>(new UnboundedChannelOptions { SingleReader = true });
    private readonly Acknowledgements _acknowledgements = new();
    private readonly SemaphoreSlim _acknowledging = new(1);
    private readonly LargeMessages _large = new();
    private readonly HashSet<Delivery> _unacknowledged = [];
    private bool _lastWasPostponed;
    private long? _lastTakenAt;

    /// <summary>
    /// Cancelled when the broker closes the consumer or its channel. The broker then redelivers the unacknowledged messages.
    /// </summary>
    internal CancellationToken Ended => _ended.Token;

    internal List<Delivery> Postponed { get; } = [];

    /// <summary>
    /// Registers the consumer. Its callback only stores messages, because the client reports the end of the channel only after all
    /// callbacks have returned.
    /// </summary>
    internal Task<string> ConsumeAsync(string queue, CancellationToken cancellationToken)
    {
        var consumer = new AsyncEventingBasicConsumer(channel);
        consumer.ReceivedAsync += (_, message) =>
        {
            _acknowledgements.Add(message.DeliveryTag);
            if (_large.TryCopy(message) is { } delivery)
            {
                delivery.ReceivedAt = time.GetTimestamp();
                lock (_unacknowledged)
                    _unacknowledged.Add(delivery);
                _arrived.Writer.TryWrite(delivery);
            }

            return Task.CompletedTask;
        };
        consumer.UnregisteredAsync += (_, _) => EndAsync();
        consumer.ShutdownAsync += (_, _) => EndAsync();
        return channel.BasicConsumeAsync(queue, autoAck: false, consumer, cancellationToken);

        Task EndAsync() => _arrived.Writer.TryComplete() ? _ended.CancelAsync() : Task.CompletedTask;
    }

    /// <summary>Returns the first message that isn't acknowledged yet. This method is thread-safe.</summary>
    internal Delivery? FindOldest()
    {
        lock (_unacknowledged)
            return channel.IsOpen ? _unacknowledged.MinBy(delivery => delivery.Tag) : null;
    }

    /// <summary>Acknowledges messages. This method is thread-safe.</summary>
    internal async Task AcknowledgeAsync(IReadOnlyCollection<Delivery> done, CancellationToken cancellationToken)
    {
        lock (_unacknowledged)
            _unacknowledged.ExceptWith(done);

        await _acknowledging.WaitAsync(cancellationToken);
        try
        {
            await _acknowledgements.SendAsync(channel, done.Select(delivery => delivery.Tag), cancellationToken);
            await _acknowledgements.ReturnAsync(channel, _large.Release(done), cancellationToken);
        }
        finally
        {
            _acknowledging.Release();
        }
    }

    /// <summary>
    /// Waits for a message, then takes all messages that arrive within the batch delay, up to the batch size. Postponed messages form
    /// separate batches, which alternate with batches of new messages, because they can fail again and would affect the new ones. They keep
    /// their order of arrival.
    /// </summary>
    /// <returns>An empty list if no message arrives for <see cref="MessagingOptions.ConsumerSilence"/> and all earlier ones are
    /// acknowledged.</returns>
    internal async Task<List<Delivery>> TakeAsync(CancellationToken cancellationToken)
    {
        List<Delivery> batch = [];
        while (batch.Count == 0)
        {
            var isSilent = !await WaitAsync(cancellationToken);

            // Do not process the remaining messages after the channel closed, because the broker redelivers them.
            cancellationToken.ThrowIfCancellationRequested();
            if (isSilent)
                return [];

            _lastWasPostponed = !_lastWasPostponed && TakeDue(batch);
            if (_lastWasPostponed)
                return batch;

            TakeArrived(batch);
        }

        var isBusy = _lastTakenAt is { } last && time.GetElapsedTime(last) < BusyInterval;
        for (var delay = 0; delay < (isBusy ? MaxBusyDelays : 1) && batch.Count < options.BatchSize; delay++)
        {
            // Return the taken messages even if the process stops during the delay.
            await Task.Delay(options.BatchDelay, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            TakeArrived(batch);
        }

        _lastTakenAt = time.GetTimestamp();
        return batch;
    }

    private async Task<bool> WaitAsync(CancellationToken cancellationToken)
    {
        using var waiting = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var wait = Postponed.Count > 0 ? Postponed.Min(delivery => delivery.DueAt) - time.GetUtcNow() : options.ConsumerSilence;
        waiting.CancelAfter(wait > TimeSpan.Zero ? wait : TimeSpan.Zero);
        try
        {
            return await _arrived.Reader.WaitToReadAsync(waiting.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return !_acknowledgements.IsComplete;
        }
    }

    private bool TakeDue(List<Delivery> batch)
    {
        var now = time.GetUtcNow();
        batch.AddRange(Postponed.Where(delivery => delivery.DueAt <= now).OrderBy(delivery => delivery.Tag).Take(options.BatchSize));
        Postponed.RemoveAll(batch.Contains);
        return batch.Count > 0;
    }

    private void TakeArrived(List<Delivery> batch)
    {
        while (batch.Count < options.BatchSize && _arrived.Reader.TryRead(out var delivery))
            batch.Add(delivery);
    }

    public void Dispose()
    {
        _ended.Dispose();
        _acknowledging.Dispose();
    }
}

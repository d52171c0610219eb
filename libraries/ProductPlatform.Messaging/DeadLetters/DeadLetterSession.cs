using System.Diagnostics;
using System.Runtime.CompilerServices;
using System.Threading.Channels;
using ProductPlatform.Messaging.Receiving;
using RabbitMQ.Client.Events;

namespace ProductPlatform.Messaging.DeadLetters;

/// <summary>An unacknowledged dead letter.</summary>
/// <param name="Message">The complete message, or null if it was not requested or exceeded the memory limit.</param>
internal sealed record TakenDeadLetter(ulong Tag, DeadLetter DeadLetter, DeadMessage? Message);

/// <summary>
/// Gives one operator access to a dead-letter queue. Messages are consumed without acknowledgement. When the channel closes, the broker
/// returns the remaining messages in their order. Another operator would see an incomplete queue during this time, so the session
/// holds a <see cref="QueueLock"/>. A lock in the database would make dead letters unavailable together with it.
/// </summary>
internal sealed class DeadLetterSession(string queue, int total, IConnection connection, IChannel channel, QueueDepth depth)
    : IAsyncDisposable
{
    /// <summary>The maximum number of messages that a consumer can hold (AMQP 0-9-1, basic.qos: 16 bits).</summary>
    private const int MaxMessages = ushort.MaxValue;

    /// <summary>The maximum size of the messages in memory, in bytes. A single message can be larger.</summary>
    private const long MaxMessageBytes = 32 * 1024 * 1024;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>Before the broker closes a channel, it settles or returns each message of that channel.</summary>
    private static readonly TimeSpan CloseTimePerMessage = TimeSpan.FromMilliseconds(2);

    private readonly Acknowledgements _acknowledgements = new();
    private long _messageBytes;

    /// <summary>The number of dead letters when the session was opened. Later ones are not part of this session.</summary>
    internal int Total => total;

    /// <exception cref="BrokerUnavailableException">The broker cannot be reached, or another operator holds the lock for too
    /// long.</exception>
    internal static async Task<DeadLetterSession> OpenAsync(
        BrokerConnector connector,
        string queue,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var connection = await connector.ConnectForOperatorAsync("dead letters", cancellationToken);
        try
        {
            await AcquireLockAsync(connector, connection, queue, time, cancellationToken);
            var depth = new QueueDepth(connector, time);
            var total = await depth.CountWaitingAsync(Topology.DeadQueue(queue), cancellationToken);
            var confirms = new CreateChannelOptions(publisherConfirmationsEnabled: true, publisherConfirmationTrackingEnabled: true);
            var channel = await connection.CreateChannelAsync(confirms, cancellationToken);
            return new DeadLetterSession(queue, (int)total, connection, channel, depth);
        }
        catch (Exception exception)
        {
            await connection.CloseWithTimeoutAsync();
            if (IsInterruption(exception, cancellationToken))
                throw CreateInterruption(queue, BrokerFailure.GetReason(exception), exception);

            throw;
        }
    }

    /// <summary>
    /// Takes dead letters from the front of the queue, up to <see cref="Total"/> and <see cref="MaxMessages"/>. All of them are taken from
    /// the queue, even if the caller reads only a few: a quorum queue appends returned messages to those that were returned earlier, so a
    /// partial return would change their order. Call this method once.
    /// </summary>
    /// <param name="needsMessage">Selects the dead letters whose complete message is needed. If the memory limit is reached, a dead letter
    /// comes without its message.</param>
    /// <exception cref="BrokerUnavailableException">The broker closed the channel or did not deliver all dead letters.</exception>
    internal async IAsyncEnumerable<TakenDeadLetter> TakeAsync(
        Predicate<DeadLetter> needsMessage,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var count = Math.Min(total, MaxMessages);
        if (count == 0)
            yield break;

        var arrived = await ConsumeAsync((ushort)count, needsMessage, cancellationToken);
        for (var taken = 0; taken < count; taken++)
        {
            try
            {
                await arrived.WaitToReadAsync(cancellationToken).AsTask().WaitAsync(Timeout, cancellationToken);
            }
            catch (TimeoutException exception)
            {
                throw new BrokerUnavailableException(
                    $"The broker delivered {taken} of {count} dead letters of '{queue}'. Another program may have consumed the others. Try again.",
                    exception
                );
            }

            yield return await arrived.ReadAsync(cancellationToken);
        }
    }

    /// <summary>
    /// Sends the message of a dead letter to the live queue and waits for the confirm. The caller must settle the dead letter afterwards.
    /// </summary>
    /// <exception cref="BrokerUnavailableException">The broker returned, rejected or did not confirm the message.</exception>
    internal async Task PublishAsync(DeadMessage message, string? replayQueue)
    {
        // The message continues its original trace.
        var parent = BatchTrace.GetParent(message.Properties);
        using var activity = MessagingMetrics.Traces.StartActivity($"replay {queue}", ActivityKind.Internal, parent);
        var properties = DeadLetterConverter.CreateReplayProperties(message, replayQueue);
        var target = Topology.ReplayTarget(
            queue,
            IncomingMessage.GetEventName(message.Properties),
            message.Properties.ReadText(MessageHeaders.OriginalQueue)
        );
        try
        {
            // Publish directly to the queue, because the original exchange could send the message to other queues again. Never cancel
            // a publish (rabbitmq-dotnet-client #1900).
            await channel
                .BasicPublishAsync("", target, mandatory: true, properties, message.Body, CancellationToken.None)
                .AsTask()
                .WaitAsync(Timeout);
        }
        catch (PublishException exception)
        {
            var why = exception.IsReturn ? $"the queue '{target}' does not exist" : "the broker refused the message";
            throw new BrokerUnavailableException(
                $"The message was not replayed because {why}. It remains a dead letter. Start the worker, which declares the queue, and try again.",
                exception
            );
        }
        catch (Exception exception) when (exception is TimeoutException or OperationInterruptedException)
        {
            throw new BrokerUnavailableException(
                $"The broker did not confirm a replayed message ({BrokerFailure.GetReason(exception)}). It remains a dead letter. "
                    + "Replay it again when the broker is available; the message is processed only once.",
                exception
            );
        }
    }

    /// <summary>Removes dead letters from their queue.</summary>
    internal Task SettleAsync(IReadOnlyCollection<TakenDeadLetter> letters) =>
        _acknowledgements.SendAsync(channel, letters.Select(letter => letter.Tag), CancellationToken.None);

    /// <summary>Subtracts the size of messages that are no longer needed from the memory in use.</summary>
    internal void Release(IEnumerable<TakenDeadLetter> letters) =>
        Interlocked.Add(ref _messageBytes, -letters.Sum(letter => letter.Message is { } message ? GetSize(message) : 0));

    /// <summary>Returns the remaining dead letters to their queue and waits until the broker has returned them.</summary>
    public async ValueTask DisposeAsync()
    {
        try
        {
            if (channel.IsOpen)
            {
                channel.ContinuationTimeout += Math.Min(total, MaxMessages) * CloseTimePerMessage;
                await channel.CloseAsync();
                await depth.CountWaitingAsync(Topology.DeadQueue(queue), CancellationToken.None);
            }
        }
        catch (Exception exception) when (exception is BrokerUnavailableException || IsInterruption(exception, CancellationToken.None))
        {
            // The next session waits until they are returned, or reports that they are not.
        }
        finally
        {
            await channel.DisposeAsync();
            await connection.CloseWithTimeoutAsync();
        }
    }

    private async Task<ChannelReader<TakenDeadLetter>> ConsumeAsync(
        ushort count,
        Predicate<DeadLetter> needsMessage,
        CancellationToken cancellationToken
    )
    {
        var arrived = Channel.CreateUnbounded<TakenDeadLetter>();
        var consumer = new AsyncEventingBasicConsumer(channel);
        consumer.ReceivedAsync += (_, message) =>
        {
            _acknowledgements.Add(message.DeliveryTag);
            arrived.Writer.TryWrite(Read(message, needsMessage));
            return Task.CompletedTask;
        };
        consumer.ShutdownAsync += (_, shutdown) =>
        {
            arrived.Writer.TryComplete(CreateInterruption(queue, shutdown.ReplyText));
            return Task.CompletedTask;
        };
        try
        {
            await channel.BasicQosAsync(0, count, global: false, cancellationToken);
            await channel.BasicConsumeAsync(Topology.DeadQueue(queue), autoAck: false, consumer, cancellationToken);
        }
        catch (Exception exception) when (IsInterruption(exception, cancellationToken))
        {
            throw CreateInterruption(queue, BrokerFailure.GetReason(exception), exception);
        }

        return arrived.Reader;
    }

    /// <summary>The client reports a request without an answer as cancelled.</summary>
    private static bool IsInterruption(Exception exception, CancellationToken cancellationToken) =>
        exception is OperationInterruptedException or TimeoutException
        || (exception is OperationCanceledException && !cancellationToken.IsCancellationRequested);

    private static BrokerUnavailableException CreateInterruption(string queue, string reason, Exception? cause = null) =>
        new($"The broker closed the channel for the dead letters of '{queue}' ({reason}). Try again.", cause);

    /// <summary>Reads a delivery in the client's callback, which must not block: the client buffers all other messages meanwhile.</summary>
    private TakenDeadLetter Read(BasicDeliverEventArgs delivered, Predicate<DeadLetter> needsMessage)
    {
        var message = new DeadMessage(delivered.BasicProperties, delivered.Body);
        var letter = DeadLetter.From(message);
        var size = GetSize(message);
        if (!needsMessage(letter) || (Interlocked.Read(ref _messageBytes) is > 0 and var held && held + size > MaxMessageBytes))
            return new TakenDeadLetter(delivered.DeliveryTag, letter, null);

        Interlocked.Add(ref _messageBytes, size);
        return new TakenDeadLetter(delivered.DeliveryTag, letter, message with { Body = delivered.Body.ToArray() });
    }

    /// <summary>Returns the size of a message including its headers, in bytes.</summary>
    private static long GetSize(DeadMessage message) =>
        message.Body.Length + (message.Properties.Headers is { } headers ? DeadLetterHeaders.GetSize(headers) : 0);

    private static async Task AcquireLockAsync(
        BrokerConnector connector,
        IConnection connection,
        string queue,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var started = time.GetTimestamp();
        while (!await new QueueLock(connector, Topology.DeadQueue(queue)).TryAcquireAsync(connection, cancellationToken))
        {
            if (time.GetElapsedTime(started) > Timeout)
            {
                throw new BrokerUnavailableException(
                    $"Another operator has been working on the dead letters of '{queue}' "
                        + $"for more than {Timeout.TotalSeconds} seconds. Try again later."
                );
            }

            await Task.Delay(PollInterval, time, cancellationToken);
        }
    }
}

using System.Security.Cryptography;
using RabbitMQ.Client.Events;

namespace ProductPlatform.Messaging.Receiving;

/// <summary>An unacknowledged message. Only <see cref="BatchProcessor{TContext, TEvent}"/> changes its state.</summary>
/// <param name="body">A copy of the body. The original is valid only during the client's callback.</param>
internal sealed class Delivery(BasicDeliverEventArgs message, ReadOnlyMemory<byte> body)
{
    internal ulong Tag { get; } = message.DeliveryTag;

    internal string Exchange { get; } = message.Exchange;

    internal string RoutingKey { get; } = message.RoutingKey;

    internal IReadOnlyBasicProperties Properties { get; } = message.BasicProperties;

    internal ReadOnlyMemory<byte> Body { get; } = body;

    /// <summary>Whether the body is larger than any valid event.</summary>
    internal bool IsTooLarge => Body.Length > IncomingMessage.MaxBodyBytes;

    internal bool HasMessageId { get; } = !string.IsNullOrEmpty(message.BasicProperties.MessageId);

    /// <summary>The message ID. Without one, an ID of this delivery.</summary>
    internal Guid Id { get; } = CreateId(message.BasicProperties.MessageId);

    /// <summary>The producer's message ID, escaped for logs.</summary>
    internal string PrintableId => UntrustedText.Printable(Properties.MessageId);

    /// <summary>Whether the broker may have delivered this message before.</summary>
    internal bool IsRedelivered { get; } = message.Redelivered;

    /// <summary>The timestamp at which the consumer received it.</summary>
    internal long ReceivedAt { get; set; }

    /// <summary>Why the last attempt has failed, for health checks.</summary>
    internal string? WaitReason { get; set; }

    internal IIncomingEvent? Event { get; set; }

    /// <summary>How often the processing of this message failed.</summary>
    internal int Failures { get; set; }

    internal DateTimeOffset? FirstFailure { get; set; }

    /// <summary>The number of messages that the consumer had committed at the last failure.</summary>
    internal long? CommittedBefore { get; set; }

    /// <summary>How often this message was postponed, for any reason.</summary>
    internal int Postponements { get; private set; }

    internal DateTimeOffset DueAt { get; set; }

    /// <summary>The reason why the message is a dead letter; otherwise null.</summary>
    internal string? DeadReason { get; set; }

    /// <summary>Whether this message must be applied after <paramref name="other"/>.</summary>
    internal bool MustFollow(Delivery other) =>
        other.Tag < Tag
        && Event is { } mine
        && other.Event is { } before
        && mine.ProductId == before.ProductId
        && (mine.IsOrdered || before.IsOrdered);

    /// <summary>Sets the time of the next attempt. The delay increases with every postponement.</summary>
    internal void Postpone(DateTimeOffset now)
    {
        Postponements++;
        DueAt = now + Backoff.GetDelay(Postponements, TimeSpan.FromMilliseconds(100), TimeSpan.FromSeconds(5));
    }

    /// <summary>Converts a producer's message ID to a UUID. Text that is not a UUID is hashed.</summary>
    private static Guid CreateId(string? messageId) =>
        messageId switch
        {
            null or "" => Guid.CreateVersion7(),
            _ when Guid.TryParse(messageId, out var id) => id,
            _ => new Guid(SHA256.HashData(Encoding.UTF8.GetBytes(messageId)).AsSpan(..16)),
        };
}

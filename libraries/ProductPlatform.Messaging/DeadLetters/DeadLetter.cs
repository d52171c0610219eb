using System.Globalization;
using System.Security.Cryptography;

namespace ProductPlatform.Messaging.DeadLetters;

/// <summary>A message in a dead-letter queue.</summary>
internal sealed record DeadMessage(IReadOnlyBasicProperties Properties, ReadOnlyMemory<byte> Body);

/// <summary>A message that could not be processed, with its metadata.</summary>
/// <param name="Id">The message ID. If the producer sent none, the consumer assigned one when it moved the message to the dead-letter
/// queue.</param>
/// <param name="LastFailure">The time when the message was moved to the dead-letter queue.</param>
/// <param name="Replays">How often the message was replayed and failed again.</param>
/// <param name="OriginalExchange">The exchange to which the message was published; empty for the default exchange.</param>
public sealed record DeadLetter(
    string Id,
    string Event,
    string? Reason,
    DateTimeOffset? FirstFailure,
    DateTimeOffset? LastFailure,
    int Size,
    long Replays,
    string? OriginalExchange,
    string? OriginalRoutingKey
)
{
    /// <summary>0 if the event has no product, or the body doesn't name it.</summary>
    public int ProductId { get; private init; }

    /// <summary>Identifies one failure of a message. After a replay, the same message can be in the dead-letter queue again.</summary>
    internal (string Id, long Replays, DateTimeOffset? LastFailure) FailureKey => (Id, Replays, LastFailure);

    /// <summary>Whether the ID, event or reason contains a text. The comparison ignores case.</summary>
    public bool Matches(string text) =>
        Id.Contains(text, StringComparison.OrdinalIgnoreCase)
        || Event.Contains(text, StringComparison.OrdinalIgnoreCase)
        || Reason?.Contains(text, StringComparison.OrdinalIgnoreCase) == true;

    // A producer can set the header to any number.
    private const long MaxReplays = 1_000_000;

    internal static DeadLetter From(DeadMessage message)
    {
        var properties = message.Properties;
        return new DeadLetter(
            GetId(message),
            IncomingMessage.GetEventName(properties) ?? "",
            properties.ReadText(MessageHeaders.Reason),
            ReadTime(properties, MessageHeaders.FirstFailure),
            ReadTime(properties, MessageHeaders.LastFailure),
            message.Body.Length,
            GetReplays(properties),
            properties.ReadText(MessageHeaders.OriginalExchange),
            properties.ReadText(MessageHeaders.OriginalRoutingKey)
        )
        {
            ProductId = FindProductId(message),
        };
    }

    internal static long GetReplays(IReadOnlyBasicProperties properties) =>
        properties.Headers?.TryGetValue(MessageHeaders.Replayed, out var value) == true && value is int or long
            ? Math.Clamp(Convert.ToInt64(value, CultureInfo.InvariantCulture), 0, MaxReplays)
            : 0;

    /// <summary>Reads only the ID, because another member may be the reason of the failure.</summary>
    private static int FindProductId(DeadMessage dead)
    {
        if (dead.Body.Length > IncomingMessage.MaxBodyBytes)
            return 0;

        var message = new IncomingMessage(dead.Properties, dead.Body);
        try
        {
            return IncomingMessage.GetEventName(dead.Properties) switch
            {
                EventNames.ProductDeleted or EventNames.ProductLiked => message.ReadId(),
                EventNames.ProductCreated or EventNames.ProductUpdated or EventNames.ProductUnliked => IncomingMessage.ReadId(
                    message.ReadObject()
                ),
                _ => 0,
            };
        }
        // The parser accepts invalid Unicode, and throws the second exception when it is read.
        catch (Exception exception) when (exception is InvalidMessageException or InvalidOperationException)
        {
            return 0;
        }
    }

    private static string GetId(DeadMessage message) =>
        message.Properties.MessageId is { Length: > 0 } messageId
            ? messageId
            : message.Properties.ReadText(MessageHeaders.DeadLetterId) ?? CalculateId(message);

    /// <summary>Calculates an ID for a message that another program put into the queue. It is always the same.</summary>
    private static string CalculateId(DeadMessage message)
    {
        var properties = message.Properties;
        string?[] parts =
        [
            properties.Type,
            properties.ContentType,
            properties.AppId,
            properties.CorrelationId,
            properties.Timestamp.UnixTime.ToString(CultureInfo.InvariantCulture),
            properties.ReadText(MessageHeaders.TraceParent),
            properties.ReadText(MessageHeaders.LastFailure),
        ];
        var text = string.Concat(parts.Select(part => part + '\0'));
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(Encoding.UTF8.GetBytes(text));
        hash.AppendData(message.Body.Span);
        return "digest-" + Convert.ToHexStringLower(hash.GetHashAndReset().AsSpan(..16));
    }

    private static DateTimeOffset? ReadTime(IReadOnlyBasicProperties properties, string header) =>
        DateTimeOffset.TryParse(properties.ReadText(header), CultureInfo.InvariantCulture, DateTimeStyles.RoundtripKind, out var time)
            ? time
            : null;
}

/// <summary>A page of the dead letters of a queue, oldest first.</summary>
/// <param name="Total">The number of dead letters in the queue.</param>
public sealed record DeadLetterPage(IReadOnlyList<DeadLetter> Letters, int Total);

/// <summary>A dead letter with its properties, headers and body.</summary>
/// <param name="Properties">The AMQP properties that are set, as text.</param>
public sealed record DeadLetterContent(
    DeadLetter DeadLetter,
    IReadOnlyDictionary<string, string> Properties,
    IReadOnlyDictionary<string, string> Headers,
    ReadOnlyMemory<byte> Body
);

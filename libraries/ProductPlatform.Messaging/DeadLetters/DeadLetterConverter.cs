using System.Collections;
using System.Globalization;
using ProductPlatform.Messaging.Receiving;

namespace ProductPlatform.Messaging.DeadLetters;

/// <summary>Converts a dead letter to readable text, and back to the message that is replayed.</summary>
internal static class DeadLetterConverter
{
    private static readonly string[] RemovedHeaders =
    [
        MessageHeaders.Reason,
        MessageHeaders.LastFailure,
        MessageHeaders.DeadLetterId,
        MessageHeaders.ReplayQueue,
        "x-delivery-count",
        // The broker would send copies to these queues again (https://www.rabbitmq.com/docs/sender-selected).
        "CC",
    ];

    /// <summary>
    /// Creates the properties of the replayed message. They contain the original properties without the headers that describe the failure.
    /// The headers with its origin and first failure remain, in case it fails again. A message without an ID gets the ID of the dead
    /// letter, so that the inbox detects a second replay.
    /// </summary>
    internal static BasicProperties CreateReplayProperties(DeadMessage message, string? replayQueue)
    {
        var headers = message.Properties.Headers is { } dead ? new Dictionary<string, object?>(dead) : [];
        foreach (var header in RemovedHeaders)
            headers.Remove(header);

        headers[MessageHeaders.Replayed] = DeadLetter.GetReplays(message.Properties) + 1;
        if (replayQueue is not null)
            headers[MessageHeaders.ReplayQueue] = replayQueue;

        var properties = DeadLetterHeaders.CreateProperties(message.Properties, headers);
        properties.MessageId = DeadLetter.From(message).Id;
        return properties;
    }

    internal static DeadLetterContent ToContent(DeadMessage message)
    {
        var p = message.Properties;
        Dictionary<string, string?> properties = new()
        {
            ["type"] = p.Type,
            ["content_type"] = p.ContentType,
            ["content_encoding"] = p.ContentEncoding,
            ["message_id"] = p.MessageId,
            ["correlation_id"] = p.CorrelationId,
            ["app_id"] = p.AppId,
            ["reply_to"] = p.ReplyTo,
            ["timestamp"] = p.IsTimestampPresent() ? FormatTime(p.Timestamp) : null,
            ["delivery_mode"] = p.IsDeliveryModePresent() ? FormatValue((int)p.DeliveryMode) : null,
            ["priority"] = p.IsPriorityPresent() ? FormatValue(p.Priority) : null,
        };
        var present = properties.Where(property => !string.IsNullOrEmpty(property.Value));
        var headers = p.Headers?.OrderBy(header => header.Key, StringComparer.Ordinal)
            .ToDictionary(header => header.Key, header => FormatValue(header.Value))
            ?? [];
        return new DeadLetterContent(
            DeadLetter.From(message),
            present.ToDictionary(property => property.Key, property => property.Value!),
            headers,
            message.Body
        );
    }

    private static string FormatValue(object? value) =>
        value switch
        {
            null => "",
            byte[] text => Encoding.UTF8.GetString(text),
            AmqpTimestamp time => FormatTime(time),
            IDictionary table => "{"
                + string.Join(", ", table.Keys.Cast<object>().Select(key => $"{key}: {FormatValue(table[key])}"))
                + "}",
            IEnumerable list and not string => "[" + string.Join(", ", list.Cast<object?>().Select(FormatValue)) + "]",
            _ => Convert.ToString(value, CultureInfo.InvariantCulture) ?? "",
        };

    /// <summary>Formats a timestamp. A value that is not a valid date is formatted as a number.</summary>
    private static string FormatTime(AmqpTimestamp time) =>
        time.UnixTime is >= 0 and < 253_402_300_800
            ? DateTimeOffset.FromUnixTimeSeconds(time.UnixTime).ToString("O", CultureInfo.InvariantCulture)
            : time.UnixTime.ToString(CultureInfo.InvariantCulture);
}

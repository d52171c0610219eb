using System.Globalization;

namespace ProductPlatform.Messaging.Receiving;

/// <summary>Creates the headers of a dead letter: the original ones, and those that describe the failure.</summary>
internal static class DeadLetterHeaders
{
    /// <summary>
    /// The space for the other properties and for the headers that a replay adds, in bytes. All properties of a message must fit into one
    /// frame (AMQP 0-9-1, 2.3.5.2); the broker closes a connection that exceeds it.
    /// </summary>
    private const int ReservedBytes = 4096;

    /// <summary>The maximum length of an exchange name or routing key in AMQP. A formatted time is shorter.</summary>
    private const int MaxOriginLength = 255;

    /// <summary>Copies the properties of a message. The copy is persistent and does not expire, whatever the producer specified.</summary>
    internal static BasicProperties CreateProperties(IReadOnlyBasicProperties original, Dictionary<string, object?> headers)
    {
        var properties = new BasicProperties(original) { Headers = headers, DeliveryMode = DeliveryModes.Persistent };
        properties.ClearExpiration();

        // The broker accepts a user ID only from that user (https://www.rabbitmq.com/docs/validated-user-id).
        properties.ClearUserId();
        return properties;
    }

    /// <param name="maxFrame">The maximum frame size of the connection, in bytes; 0 means no limit.</param>
    internal static Dictionary<string, object?> Create(string queue, Delivery delivery, DateTimeOffset now, uint maxFrame)
    {
        var headers = delivery.Properties.Headers is { } original ? new Dictionary<string, object?>(original) : [];
        Dictionary<string, object?> failure = new()
        {
            [MessageHeaders.Reason] = delivery.DeadReason,
            [MessageHeaders.FirstFailure] = TakeOriginal(MessageHeaders.FirstFailure)
                ?? (delivery.FirstFailure ?? now).ToString("O", CultureInfo.InvariantCulture),
            [MessageHeaders.LastFailure] = now.ToString("O", CultureInfo.InvariantCulture),
            [MessageHeaders.OriginalExchange] = TakeOriginal(MessageHeaders.OriginalExchange) ?? delivery.Exchange,
            [MessageHeaders.OriginalRoutingKey] = TakeOriginal(MessageHeaders.OriginalRoutingKey) ?? delivery.RoutingKey,
        };
        headers.Remove(MessageHeaders.OriginalQueue);
        if (queue != Topology.GetService(queue))
            failure[MessageHeaders.OriginalQueue] = queue;

        if (!delivery.HasMessageId)
        {
            // Two likes of a product have the same content. This ID distinguishes them, so that a replay processes each one once.
            failure[MessageHeaders.DeadLetterId] = delivery.Id.ToString();
        }

        var excess = GetSize(headers) + GetSize(failure) + ReservedBytes - maxFrame;
        if (maxFrame > 0 && RemoveLongest(headers, excess) is { Count: > 0 } removed)
        {
            failure[MessageHeaders.Reason] =
                $"{delivery.DeadReason} Its headers were too long to keep all; left out: {string.Join(", ", removed.Take(3))}"
                + (removed.Count > 3 ? $" and {removed.Count - 3} more." : ".");
        }

        foreach (var (name, value) in failure)
            headers[name] = value;

        return headers;

        // A replayed message is sent to the default exchange. Its headers contain the original exchange, routing key and first failure.
        object? TakeOriginal(string name) =>
            headers.ContainsKey(MessageHeaders.Replayed)
            && headers.Remove(name, out var value)
            && value is byte[] { Length: <= MaxOriginLength }
                ? value
                : null;
    }

    /// <summary>Removes the longest headers until <paramref name="bytes"/> bytes are saved.</summary>
    private static List<string> RemoveLongest(Dictionary<string, object?> headers, long bytes)
    {
        List<string> removed = [];
        foreach (var (name, value) in headers.OrderByDescending(header => GetSize(header.Key, header.Value)))
        {
            if (bytes <= 0)
                break;

            headers.Remove(name);
            removed.Add(name);
            bytes -= GetSize(name, value);
        }

        return removed;
    }

    internal static long GetSize(IEnumerable<KeyValuePair<string, object?>> headers) =>
        headers.Sum(header => GetSize(header.Key, header.Value));

    private static long GetSize(string name, object? value) => 1 + Encoding.UTF8.GetByteCount(name) + GetSize(value);

    /// <summary>Returns the maximum size of a value in AMQP 0-9-1: a type, a length if the size varies, and the value.</summary>
    private static long GetSize(object? value) =>
        1
        + value switch
        {
            byte[] text => 4 + text.Length,
            string text => 4 + Encoding.UTF8.GetByteCount(text),
            IDictionary<string, object?> table => 4 + table.Sum(entry => GetSize(entry.Key, entry.Value)),
            System.Collections.IEnumerable list => 4 + list.Cast<object?>().Sum(GetSize),
            _ => sizeof(decimal),
        };
}

namespace ProductPlatform.Messaging.Contracts;

internal static class MessageHeaders
{
    internal const string TraceParent = "traceparent";
    internal const string TraceState = "tracestate";
    internal const string Version = "x-version";
    internal const string UserId = "x-user-id";
    internal const string Reason = "x-reason";
    internal const string FirstFailure = "x-first-failure";
    internal const string LastFailure = "x-last-failure";
    internal const string OriginalExchange = "x-original-exchange";
    internal const string OriginalRoutingKey = "x-original-routing-key";

    /// <summary>The queue from which a dead letter comes, unless that has the name of its service.</summary>
    internal const string OriginalQueue = "x-original-queue";

    /// <summary>The ID of a dead letter whose message has no ID.</summary>
    internal const string DeadLetterId = "x-dead-letter-id";

    /// <summary>How often an operator replayed the message.</summary>
    internal const string Replayed = "x-replayed";

    /// <summary>The queue that receives the outcomes of a replay.</summary>
    internal const string ReplayQueue = "x-replay-queue";

    /// <summary>The maximum length of a header's text, because a list can contain tens of thousands of dead letters.</summary>
    private const int MaxTextBytes = 1000;

    /// <summary>Reads a header as text and truncates it. Returns null if it is missing or not text.</summary>
    internal static string? ReadText(this IReadOnlyBasicProperties properties, string header) =>
        properties.Headers?.TryGetValue(header, out var value) == true && value is byte[] text
            ? Encoding.UTF8.GetString(text.AsSpan(0, Math.Min(text.Length, MaxTextBytes)))
            : null;
}

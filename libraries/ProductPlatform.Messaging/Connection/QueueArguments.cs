namespace ProductPlatform.Messaging.Connection;

/// <summary>
/// The arguments of queues. By default, RabbitMQ 4.0 and later drop a message of a quorum queue after 20 deliveries, for example when its
/// consumer was killed 20 times (https://www.rabbitmq.com/docs/quorum-queues#poison-message-handling). Earlier versions have no limit and
/// reject a negative one.
/// </summary>
internal static class QueueArguments
{
    private const string DeliveryLimit = "x-delivery-limit";

    /// <summary>Returns the accepted arguments of a shared queue, first those to declare it. With a policy, they contain no limit.</summary>
    internal static IReadOnlyList<Dictionary<string, object?>> ForSharedQueue(MessagingOptions options, Version? broker) =>
        options.QueueType == QueueKind.Quorum
            ? [.. ForOwnQueue(options, broker).OrderBy(arguments => arguments.ContainsKey(DeliveryLimit))]
            : [new Dictionary<string, object?>()];

    /// <summary>Returns the accepted arguments of a queue that only the platform declares; the first are used to declare it.</summary>
    internal static IReadOnlyList<Dictionary<string, object?>> ForOwnQueue(MessagingOptions options, Version? broker)
    {
        Dictionary<string, object?> plain = new() { [Headers.XQueueType] = "quorum" };
        if (!HasDeliveryLimit(broker))
            return [plain];

        Dictionary<string, object?> unlimited = new(plain) { [DeliveryLimit] = -1 };
        return options.DeliveryLimitPolicy ? [unlimited, plain] : [unlimited];
    }

    /// <summary>The warning for a queue that an earlier version declared without the limit argument, on RabbitMQ 4 or later.</summary>
    internal const string DropsAfterDeliveries =
        "; this broker drops a message of a quorum queue after 20 deliveries "
        + "unless a policy sets delivery-limit (docs/deploy/servers.md)";

    internal static bool HasDeliveryLimit(Version? broker) => broker is { Major: >= 4 };

    /// <summary>Returns the version that the broker reports, or null if it is unknown.</summary>
    internal static Version? GetBrokerVersion(IDictionary<string, object?>? serverProperties) =>
        serverProperties?.TryGetValue("version", out var value) == true
        && value is byte[] text
        && Version.TryParse(Encoding.ASCII.GetString(text).Split('-', '+')[0], out var version)
            ? version
            : null;
}

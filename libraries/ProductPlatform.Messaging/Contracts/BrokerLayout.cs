namespace ProductPlatform.Messaging.Contracts;

/// <summary>What a publisher or a consumer declares. It has only names that the broker account of its service may use.</summary>
internal sealed record BrokerLayout(IReadOnlyList<string> Exchanges, IReadOnlyList<string> Queues, IReadOnlyList<QueueBinding> Bindings)
{
    private static readonly string[] Workers = [Topology.MainQueue, Topology.AdminQueue];

    /// <summary>What all four processes of the platform declare. A queue with a dot is bound only by its publisher, who may read the exchange.</summary>
    internal static readonly BrokerLayout Platform = new(
        [.. Topology.PlatformQueues.Select(queue => queue.Exchange), Topology.DeadLetterExchange],
        [.. Topology.PlatformQueues.Select(queue => queue.Name).OrderBy(Topology.IsShared), .. Workers.Select(Topology.DeadQueue)],
        [
            .. Topology.PlatformQueues.Where(queue => Topology.IsShared(queue.Name)).Select(queue => queue.Binding),
            .. Workers.Select(BindDeadQueue),
        ]
    );

    /// <summary>The exchange of another service isn't declared, because the permission for that also allows deleting it.</summary>
    /// <param name="exchange">Null if the queue gets its messages directly.</param>
    internal static BrokerLayout ForConsumer(string queue, string? exchange) =>
        Platform.Queues.Contains(queue)
            ? Platform
            : new BrokerLayout(
                exchange is not null && Topology.GetService(exchange) == Topology.GetService(queue) ? [exchange] : [],
                [Topology.DeadQueue(queue), queue],
                exchange is null ? [BindDeadQueue(queue)] : [BindDeadQueue(queue), new QueueBinding(queue, exchange, "#")]
            );

    internal static BrokerLayout ForPublisher(IReadOnlyList<string> exchanges)
    {
        var bindings = Topology.PlatformQueues.Where(queue => exchanges.Contains(queue.Exchange)).Select(queue => queue.Binding).ToList();
        return bindings is []
            ? new BrokerLayout(exchanges, [], [])
            : new BrokerLayout([.. Platform.Exchanges.Union(exchanges)], Platform.Queues, [.. Platform.Bindings.Union(bindings)]);
    }

    private static QueueBinding BindDeadQueue(string queue) =>
        new(Topology.DeadQueue(queue), Topology.DeadLetterExchange, Topology.DeadQueue(queue));
}

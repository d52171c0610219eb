namespace ProductPlatform.Messaging.Contracts;

public sealed record QueueBinding(string Queue, string Exchange, string RoutingKey);

/// <summary>The names of all exchanges and queues. They and their bindings are part of the contract with other processes.</summary>
public static class Topology
{
    /// <summary>The topic exchange for all product events. The routing key is the event name.</summary>
    public const string ProductExchange = "product_created";

    /// <summary>The topic exchange for likes.</summary>
    public const string LikeExchange = "product_liked";

    /// <summary>
    /// The topic exchange for removed likes. A consumer of <see cref="LikeExchange"/> could count them as likes. Broker accounts may use
    /// additional names only if they begin with <c>main.</c> or <c>admin.</c>.
    /// </summary>
    public const string UnlikeExchange = "main.product_unliked";

    /// <summary>The topic exchange for the shop's identity, which consumers of <see cref="ProductExchange"/> would reject.</summary>
    public const string ShopExchange = "admin.shop_changed";

    /// <summary>The topic exchange for text pages. An earlier consumer of <see cref="ShopExchange"/> accepts only five of them.</summary>
    public const string PageExchange = "admin.page_changed";

    /// <summary>The topic exchange for the sums of views, clicks and searches.</summary>
    public const string VisitExchange = "main.visits_counted";

    /// <summary>The topic exchange for the sums of arrivals. An earlier consumer of <see cref="VisitExchange"/> would discard them.</summary>
    public const string ArrivalExchange = "main.arrivals_counted";

    /// <summary>The direct exchange for dead letters. The routing key is the name of the dead-letter queue.</summary>
    public const string DeadLetterExchange = "dead-letters";

    /// <summary>The queue with product events for Main.Worker.</summary>
    public const string MainQueue = "main";

    /// <summary>The queue with likes for Admin.Worker.</summary>
    public const string AdminQueue = "admin";

    /// <summary>The queue with removed likes for Admin.Worker. It shares the dead-letter queue of <see cref="AdminQueue"/>.</summary>
    public const string UnlikeQueue = "admin.unlikes";

    /// <summary>The queue with sums of visits for Admin.Worker. It shares the dead-letter queue of <see cref="AdminQueue"/>.</summary>
    public const string VisitQueue = "admin.visits";

    /// <summary>The queue with sums of arrivals for Admin.Worker. It shares the dead-letter queue of <see cref="AdminQueue"/>.</summary>
    public const string ArrivalQueue = "admin.arrivals";

    /// <summary>The queue with the shop's identity for Main.Worker. It shares the dead-letter queue of <see cref="MainQueue"/>.</summary>
    public const string ShopQueue = "main.shop";

    /// <summary>The queue with text pages for Main.Worker. It shares the dead-letter queue of <see cref="MainQueue"/>.</summary>
    public const string PageQueue = "main.pages";

    /// <summary>The prefix of the exclusive queues that receive the outcomes of a replay.</summary>
    public const string ReplayQueuePrefix = "replay.";

    /// <summary>Only Main declares this binding, because Admin's broker account may not read from the exchange.</summary>
    public static readonly QueueBinding UnlikeBinding = new(UnlikeQueue, UnlikeExchange, "#");

    /// <inheritdoc cref="UnlikeBinding"/>
    public static readonly QueueBinding VisitBinding = new(VisitQueue, VisitExchange, "#");

    /// <inheritdoc cref="UnlikeBinding"/>
    public static readonly QueueBinding ArrivalBinding = new(ArrivalQueue, ArrivalExchange, "#");

    /// <summary>Only Admin declares this binding, because Main's broker account may not read from the exchange.</summary>
    public static readonly QueueBinding ShopBinding = new(ShopQueue, ShopExchange, "#");

    /// <inheritdoc cref="ShopBinding"/>
    public static readonly QueueBinding PageBinding = new(PageQueue, PageExchange, "#");

    internal static readonly IReadOnlyList<string> Exchanges =
    [
        ProductExchange,
        LikeExchange,
        UnlikeExchange,
        VisitExchange,
        ArrivalExchange,
        ShopExchange,
        PageExchange,
        DeadLetterExchange,
    ];

    internal static readonly IReadOnlyList<string> Queues =
    [
        UnlikeQueue,
        VisitQueue,
        ArrivalQueue,
        ShopQueue,
        PageQueue,
        MainQueue,
        AdminQueue,
        DeadQueue(MainQueue),
        DeadQueue(AdminQueue),
    ];

    /// <summary>The bindings that every process declares.</summary>
    internal static readonly IReadOnlyList<QueueBinding> Bindings =
    [
        new(MainQueue, ProductExchange, "#"),
        new(AdminQueue, LikeExchange, "#"),
        new(DeadQueue(MainQueue), DeadLetterExchange, DeadQueue(MainQueue)),
        new(DeadQueue(AdminQueue), DeadLetterExchange, DeadQueue(AdminQueue)),
    ];

    /// <summary>The bindings that only the publisher of their exchange declares.</summary>
    internal static readonly IReadOnlyList<QueueBinding> PublisherBindings =
    [
        UnlikeBinding,
        VisitBinding,
        ArrivalBinding,
        ShopBinding,
        PageBinding,
    ];

    public static string DeadQueue(string queue) =>
        queue switch
        {
            UnlikeQueue or VisitQueue or ArrivalQueue => DeadQueue(AdminQueue),
            ShopQueue or PageQueue => DeadQueue(MainQueue),
            _ => queue + ".dead",
        };

    /// <summary>Returns all queues of the worker that consumes <paramref name="queue"/>.</summary>
    public static IReadOnlyList<string> WorkerQueues(string queue) =>
        queue switch
        {
            AdminQueue => [AdminQueue, UnlikeQueue, VisitQueue, ArrivalQueue],
            MainQueue => [MainQueue, ShopQueue, PageQueue],
            _ => [queue],
        };

    /// <summary>Returns the queue to which a dead letter of <paramref name="queue"/> is replayed.</summary>
    internal static string ReplayTarget(string queue, string? eventName) =>
        (queue, eventName) switch
        {
            (AdminQueue, EventNames.ProductUnliked) => UnlikeQueue,
            (AdminQueue, EventNames.VisitsCounted) => VisitQueue,
            (AdminQueue, EventNames.ArrivalsCounted) => ArrivalQueue,
            (MainQueue, EventNames.ShopChanged) => ShopQueue,
            (MainQueue, EventNames.PageChanged) => PageQueue,
            _ => queue,
        };

    /// <summary>Returns the platform's queue for the events of an exchange, or null if only a later version knows the exchange.</summary>
    internal static string? FindQueue(string exchange) =>
        Bindings.Concat(PublisherBindings).FirstOrDefault(binding => binding.Exchange == exchange)?.Queue;

    /// <summary>Returns the direct exchange that leads to a queue, for a publisher that may not use the default exchange.</summary>
    internal static string RepeatExchange(string queue) => WorkerQueues(MainQueue).Contains(queue) ? "admin.repeats" : "main.repeats";

    /// <summary>Whether the Python services also declare the queue, so that its arguments must match theirs.</summary>
    internal static bool IsShared(string queue) => queue is MainQueue or AdminQueue;

    internal static bool IsDeadQueue(string queue) => queue == DeadQueue(MainQueue) || queue == DeadQueue(AdminQueue);

    /// <summary>
    /// Returns the names for the exclusive queue that locks <paramref name="queue"/> for one consumer or operator. Each node that is down
    /// can keep one name, and a cluster of seven works without three nodes.
    /// </summary>
    internal static IReadOnlyList<string> LockNames(string queue)
    {
        var first = queue + (IsDeadQueue(queue) ? ".lock" : ".consumer");
        return [first, $"{first}.1", $"{first}.2", $"{first}.3"];
    }

    /// <summary>Returns the name of the exclusive queue that receives the outcomes of one replay.</summary>
    internal static string ReplayQueue(Guid replay) => $"{ReplayQueuePrefix}{replay:n}";

    /// <summary>Whether a queue name in a message is valid for replay outcomes.</summary>
    internal static bool IsReplayQueue(string name) =>
        name.StartsWith(ReplayQueuePrefix, StringComparison.Ordinal) && name.Length == ReplayQueuePrefix.Length + 32;
}

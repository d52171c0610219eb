namespace ProductPlatform.Messaging.Contracts;

public sealed record QueueBinding(string Queue, string Exchange, string RoutingKey);

/// <summary>A queue of Admin.Worker or Main.Worker, with the exchange and the events that it receives.</summary>
internal sealed record PlatformQueue(string Name, string Exchange, params string[] Events)
{
    internal QueueBinding Binding => new(Name, Exchange, "#");
}

/// <summary>
/// The platform's exchanges and queues, which are part of the contract with other processes, and the rules for the names of every service.
/// A team's queues aren't listed here. They come with their consumers.
/// </summary>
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

    /// <summary>The queue with removed likes for Admin.Worker.</summary>
    public const string UnlikeQueue = "admin.unlikes";

    /// <summary>The queue with sums of visits for Admin.Worker.</summary>
    public const string VisitQueue = "admin.visits";

    /// <summary>The queue with sums of arrivals for Admin.Worker.</summary>
    public const string ArrivalQueue = "admin.arrivals";

    /// <summary>The queue with the shop's identity for Main.Worker.</summary>
    public const string ShopQueue = "main.shop";

    /// <summary>The queue with text pages for Main.Worker.</summary>
    public const string PageQueue = "main.pages";

    /// <summary>The prefix of the exclusive queues that receive the outcomes of a replay.</summary>
    public const string ReplayQueuePrefix = "replay.";

    private const string DeadSuffix = ".dead";

    /// <summary>Publishers declare these queues too, so that no event is lost before the first start of a worker.</summary>
    internal static readonly IReadOnlyList<PlatformQueue> PlatformQueues =
    [
        new(MainQueue, ProductExchange, EventNames.ProductCreated, EventNames.ProductUpdated, EventNames.ProductDeleted),
        new(AdminQueue, LikeExchange, EventNames.ProductLiked),
        new(UnlikeQueue, UnlikeExchange, EventNames.ProductUnliked),
        new(VisitQueue, VisitExchange, EventNames.VisitsCounted),
        new(ArrivalQueue, ArrivalExchange, EventNames.ArrivalsCounted),
        new(ShopQueue, ShopExchange, EventNames.ShopChanged),
        new(PageQueue, PageExchange, EventNames.PageChanged),
    ];

    /// <summary>Returns the service to which a queue or an exchange belongs: the part of its name before the first dot.</summary>
    public static string GetService(string name) => name.Split('.')[0];

    /// <summary>All queues of a service share one dead-letter queue.</summary>
    public static string DeadQueue(string queue) => GetService(queue) + DeadSuffix;

    /// <summary>Returns all queues of the platform's worker that consumes <paramref name="queue"/>.</summary>
    public static IReadOnlyList<string> WorkerQueues(string queue) =>
        [.. PlatformQueues.Select(known => known.Name).Where(name => GetService(name) == queue)];

    /// <summary>Returns the queue to which a dead letter of a service is replayed.</summary>
    /// <param name="eventName">Decides for the platform's events, because an earlier worker may have received one on another queue.</param>
    /// <param name="origin">The queue that the dead letter names. A producer can have set it, so it must belong to the service.</param>
    internal static string ReplayTarget(string service, string? eventName, string? origin = null) =>
        PlatformQueues.FirstOrDefault(known => GetService(known.Name) == service && known.Events.Contains(eventName))?.Name
        ?? (origin is not null && GetService(origin) == service && !IsDeadQueue(origin) ? origin : service);

    /// <summary>Returns the platform's queue for the events of an exchange, or null for the exchange of a team or of a later version.</summary>
    internal static string? FindQueue(string exchange) => PlatformQueues.FirstOrDefault(known => known.Exchange == exchange)?.Name;

    /// <summary>Returns the direct exchange that leads to a queue, for a publisher that may not use the default exchange.</summary>
    internal static string RepeatExchange(string queue) => GetService(queue) == MainQueue ? "admin.repeats" : "main.repeats";

    /// <summary>Whether the Python services also declare the queue, so that its arguments must match theirs.</summary>
    internal static bool IsShared(string queue) => queue is MainQueue or AdminQueue;

    /// <summary>Whether the session of another queue of the same worker renews the topology and counts the dead letters.</summary>
    internal static bool IsSecondary(string queue) => !IsShared(queue) && PlatformQueues.Any(known => known.Name == queue);

    internal static bool IsDeadQueue(string queue) => queue.EndsWith(DeadSuffix, StringComparison.Ordinal);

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

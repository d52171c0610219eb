using ProductPlatform.Messaging.Connection;
using ProductPlatform.Messaging.Contracts;

namespace Admin.Data.Products;

/// <summary>Counts Admin's events that Main.Worker hasn't taken yet.</summary>
public static class ShopBacklog
{
    /// <summary>The outbox comes first, because an event leaves it only after it has reached its queue.</summary>
    public static async Task<long> CountAsync(AdminDbContext db, QueueDepth queues, CancellationToken cancellationToken) =>
        await db.Outbox.CountAsync(cancellationToken) + await CountQueuedAsync(queues, cancellationToken);

    public static Task<long> CountQueuedAsync(QueueDepth queues, CancellationToken cancellationToken) =>
        queues.CountWaitingAsync([.. Topology.WorkerQueues(Topology.MainQueue)], cancellationToken);
}

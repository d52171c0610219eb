using ProductPlatform.Database.Jobs;

namespace ProductPlatform.Messaging.Receiving;

/// <summary>Stores this worker's stuck messages for the dashboard, which can't ask each replica. Without any, it runs no statement.</summary>
internal sealed class StuckMessageJob<TContext>(IServiceProvider services, QueueAges ages)
    : PeriodicJob(services, "stuck-messages", firstRun: TimeSpan.FromSeconds(5), interval: TimeSpan.FromSeconds(5))
    where TContext : DbContext
{
    private List<string> _stored = [];

    protected override async Task<int> RunAsync(IServiceProvider scope, CancellationToken cancellationToken)
    {
        var stuck = ages.FindStuck();
        if (stuck.Count == 0 && _stored.Count == 0)
            return 0;

        var db = scope.GetRequiredService<TContext>();
        foreach (var (queue, since, seenAt, product, reason) in stuck)
        {
            await db.Database.ExecuteSqlAsync(
                $"REPLACE INTO stuck_messages (queue, since, seen_at, product_id, reason) VALUES ({queue}, {since}, {seenAt}, {product}, {reason})",
                cancellationToken
            );
        }

        var queues = stuck.ConvertAll(message => message.Queue);
        foreach (var queue in _stored.Except(queues))
            await db.Set<StuckMessage>().Where(row => row.Queue == queue).ExecuteDeleteAsync(cancellationToken);

        _stored = queues;
        return 0;
    }
}

using System.Diagnostics.Metrics;
using ProductPlatform.Database.Jobs;

namespace ProductPlatform.Messaging.Publishing;

/// <summary>Reports the number of events in the outbox and the age of the oldest one. All replicas report the same values.</summary>
internal sealed class OutboxMonitor<TContext> : PeriodicJob
    where TContext : DbContext
{
    private readonly TimeProvider _time;
    private long _depth;
    private DateTime? _oldest;

    public OutboxMonitor(IServiceProvider services, TimeProvider time, IMeterFactory meters)
        : base(services, "outbox-metrics", firstRun: TimeSpan.Zero, interval: TimeSpan.FromSeconds(15))
    {
        _time = time;
        var meter = meters.Create(MessagingMetrics.Name);
        meter.CreateObservableGauge(
            "messaging.outbox.depth",
            () => Volatile.Read(ref _depth),
            "{message}",
            "Events that wait to be published."
        );
        meter.CreateObservableGauge(
            "messaging.outbox.oldest_age",
            () => _oldest is { } oldest ? Math.Max(0, (_time.GetUtcNow().UtcDateTime - oldest).TotalSeconds) : 0,
            "s",
            "Age of the oldest event that waits to be published; 0 if none is waiting."
        );
    }

    protected override async Task<int> RunAsync(IServiceProvider scope, CancellationToken cancellationToken)
    {
        var db = scope.GetRequiredService<TContext>();
        var outbox = db.Set<OutboxMessage>();
        _depth = scope.GetRequiredService<IdleOutbox>().WasJustFound ? 0 : await outbox.LongCountAsync(cancellationToken);

        // Sort by ID, which is indexed. The first row is the oldest, unless transactions overlapped.
        _oldest =
            _depth == 0
                ? null
                : await outbox
                    .OrderBy(message => message.Id)
                    .Select(message => (DateTime?)message.OccurredAt)
                    .FirstOrDefaultAsync(cancellationToken);
        return 0;
    }
}

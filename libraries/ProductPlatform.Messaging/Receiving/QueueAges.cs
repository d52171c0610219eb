using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ProductPlatform.Messaging.Receiving;

/// <summary>
/// Reports the oldest unapplied message of each queue: one that this process holds, or one that waits without a consumer. Health depends only
/// on how long this process has seen it wait, because an old message of a backlog isn't stuck.
/// </summary>
public sealed class QueueAges : IHealthCheck
{
    private readonly ConcurrentDictionary<string, DeliveryQueue> _consumers = new();
    private readonly ConsumerWatch _watch;
    private readonly IOptions<MessagingOptions> _options;
    private readonly TimeProvider _time;

    public QueueAges(IServiceProvider services, IMeterFactory meters, IOptions<MessagingOptions> options, TimeProvider time)
    {
        _watch = services.GetRequiredService<ConsumerWatch>();
        _options = options;
        _time = time;
        var meter = meters.Create(MessagingMetrics.Name);
        meter.CreateObservableGauge(
            "messaging.queue.oldest_age",
            () => _watch.Queues.Select(queue => new Measurement<double>(GetAge(queue).TotalSeconds, MessagingMetrics.QueueTag(queue))),
            "s",
            "Age of the oldest message that isn't applied yet; 0 if there is none."
        );
        meter.CreateObservableGauge(
            "messaging.dead_letters",
            () => _watch.DeadLetters.Select(queue => new Measurement<long>(queue.Value, MessagingMetrics.QueueTag(queue.Key))),
            "{message}",
            "Messages in the dead-letter queue."
        );
    }

    /// <summary>Returns the oldest message of each queue in which it has waited for longer than the limit.</summary>
    public List<StuckMessage> FindStuck() =>
        [.. _watch.Queues.Select(FindOldest).OfType<StuckMessage>().Where(message => message.Age > _options.Value.QueueAgeLimit)];

    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        var oldest = _watch.Queues.Select(GetAge).DefaultIfEmpty().Max();
        return Task.FromResult(
            FindStuck() is [_, ..] stuck
                ? HealthCheckResult.Degraded(StuckMessage.Describe(stuck))
                : HealthCheckResult.Healthy(oldest.TotalSeconds < 1 ? null : $"the oldest message is {oldest.TotalSeconds:0} s old")
        );
    }

    /// <summary>Replaces the previous consumer of the queue.</summary>
    internal void Watch(string queue, DeliveryQueue deliveries) => _consumers[queue] = deliveries;

    private StuckMessage? FindOldest(string queue)
    {
        var now = _time.GetUtcNow().UtcDateTime;
        if (_consumers.GetValueOrDefault(queue)?.FindOldest() is { } held)
            return new StuckMessage(queue, now - _time.GetElapsedTime(held.ReceivedAt), now, held.Event?.ProductId ?? 0, held.WaitReason);

        return _watch.FindWaitWithoutConsumer(queue) is { } wait
            ? new StuckMessage(queue, now - wait, now, ProductId: 0, "no worker consumes the queue")
            : null;
    }

    /// <summary>Includes the time before the delivery, if the message says when it was created.</summary>
    private TimeSpan GetAge(string queue)
    {
        var seen = FindOldest(queue)?.Age ?? TimeSpan.Zero;
        var held = _consumers.GetValueOrDefault(queue)?.FindOldest();
        return held is not null && MessagingMetrics.GetLag(held.Properties, _time.GetUtcNow()) is { } age && age > seen ? age : seen;
    }
}

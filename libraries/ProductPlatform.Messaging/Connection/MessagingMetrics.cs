using System.Diagnostics;
using System.Diagnostics.Metrics;
using ProductPlatform.ServiceDefaults.Monitoring;

namespace ProductPlatform.Messaging.Connection;

/// <summary>
/// The meter and the activity source of the messaging. Dashboards and alerts use the names and units, so they must not change.
/// </summary>
internal sealed class MessagingMetrics
{
    internal const string Name = "ProductPlatform.Messaging";

    internal static readonly ActivitySource Traces = new(Name);

    /// <summary>2000-01-01 as seconds since 1970.</summary>
    private const long FirstTimestamp = 946_684_800;

    private const long Day = 24 * 60 * 60;

    /// <summary>In seconds. Queries can rely on 0 and on the bounds from 5, which are OpenTelemetry's defaults.</summary>
    private static readonly double[] LagBounds =
    [
        0,
        0.01,
        0.025,
        0.05,
        0.1,
        0.25,
        0.5,
        1,
        2.5,
        5,
        10,
        25,
        50,
        75,
        100,
        250,
        500,
        750,
        1000,
        2500,
        5000,
        7500,
        10000,
    ];

    private readonly Counter<long> _published;
    private readonly Counter<long> _confirmed;
    private readonly Counter<long> _returned;
    private readonly Counter<long> _consumed;
    private readonly Counter<long> _duplicates;
    private readonly Counter<long> _deadLettered;
    private readonly Counter<long> _retries;
    private readonly Counter<long> _reconnects;
    private readonly Histogram<int> _batchSize;
    private readonly Histogram<double> _lag;

    public MessagingMetrics(IMeterFactory meters)
    {
        var meter = meters.Create(Name);
        Counter<long> CountMessages(string name, string description) => meter.CreateCounter<long>(name, "{message}", description);

        _published = CountMessages("messaging.published", "Messages sent to the broker, including retries.");
        _confirmed = CountMessages("messaging.confirmed", "Messages that the broker confirmed.");
        _returned = CountMessages("messaging.returned", "Messages that the broker returned or rejected; they stay in the outbox.");
        _consumed = CountMessages("messaging.consumed", "Messages whose effect was committed.");
        _duplicates = CountMessages("messaging.duplicates", "Messages skipped because they were already processed.");
        _deadLettered = CountMessages("messaging.dead_lettered", "Messages moved to the dead-letter queue.");
        _retries = CountMessages("messaging.retries", "Messages that failed and are retried.");
        _reconnects = meter.CreateCounter<long>(
            "messaging.reconnects",
            "{session}",
            "Sessions with the broker that were restarted after a failure."
        );
        _batchSize = meter.CreateHistogram<int>("messaging.batch.size", "{message}", "Messages applied in one transaction.");
        _lag = meter.CreateHistogram<double>(
            "messaging.lag",
            "s",
            "Age of a message when its effect was committed, based on its timestamp.",
            advice: new InstrumentAdvice<double> { HistogramBucketBoundaries = LagBounds }
        );
    }

    /// <summary>Starts the counters of a publisher or a consumer at 0.</summary>
    internal void Start(BrokerRole role, IReadOnlyList<string> queues)
    {
        _reconnects.StartAtZero("role", role.ToString().ToLowerInvariant());
        if (role == BrokerRole.Publisher)
        {
            string[] events = [.. Topology.PlatformQueues.Where(queue => queues.Contains(queue.Name)).SelectMany(queue => queue.Events)];
            foreach (var counter in (Counter<long>[])[_published, _confirmed, _returned])
                counter.StartAtZero("event", events);
        }
        else
        {
            foreach (var counter in (Counter<long>[])[_consumed, _duplicates, _deadLettered, _retries])
                counter.StartAtZero("queue", queues);
        }
    }

    internal void CountPublished(string type) => _published.Add(1, EventTag(type));

    internal void CountConfirmed(string type) => _confirmed.Add(1, EventTag(type));

    internal void CountReturned(string type) => _returned.Add(1, EventTag(type));

    internal void RecordBatch(string queue, int applied, int duplicates)
    {
        _consumed.Add(applied, QueueTag(queue));
        _duplicates.Add(duplicates, QueueTag(queue));
        _batchSize.Record(applied + duplicates, QueueTag(queue));
    }

    internal void RecordLag(string queue, IReadOnlyBasicProperties message, DateTimeOffset now)
    {
        if (GetLag(message, now) is { } lag)
            _lag.Record(lag.TotalSeconds, QueueTag(queue));
    }

    /// <summary>A timestamp has whole seconds. The platform's message IDs have the milliseconds, so they are used where both agree.</summary>
    internal static TimeSpan? GetLag(IReadOnlyBasicProperties message, DateTimeOffset now)
    {
        var created = Guid.TryParse(message.MessageId, out var id) ? MessageIds.GetTime(id) : null;
        return
            created is { } time
            && time <= now.UtcDateTime
            && new DateTimeOffset(time).ToUnixTimeSeconds() - message.Timestamp.UnixTime is 0 or 1
            ? now.UtcDateTime - time
            : GetLag(message.Timestamp.UnixTime, now);
    }

    /// <param name="timestamp">The producer's timestamp. The protocol defines seconds since 1970, but some producers send milliseconds,
    /// 0 or a wrong value.</param>
    /// <returns>Null for a time before 2000 or more than a day ahead; zero if the producer's clock is slightly ahead.</returns>
    internal static TimeSpan? GetLag(long timestamp, DateTimeOffset now)
    {
        var current = now.ToUnixTimeSeconds();
        var seconds = timestamp > current * 100 ? timestamp / 1000 : timestamp;
        return seconds < FirstTimestamp || seconds > current + Day ? null : TimeSpan.FromSeconds(Math.Max(0, current - seconds));
    }

    internal void CountDeadLetter(string queue) => _deadLettered.Add(1, QueueTag(queue));

    internal void CountRetry(string queue) => _retries.Add(1, QueueTag(queue));

    internal void CountReconnect(BrokerRole role) =>
        _reconnects.Add(1, new KeyValuePair<string, object?>("role", role.ToString().ToLowerInvariant()));

    private static KeyValuePair<string, object?> EventTag(string type) => new("event", type);

    internal static KeyValuePair<string, object?> QueueTag(string queue) => new("queue", queue);
}

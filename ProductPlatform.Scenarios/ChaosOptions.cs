namespace ProductPlatform.Scenarios;

/// <summary>The duration and intensity of a run.</summary>
/// <param name="Duration">How long the load and the faults last, without the time to converge.</param>
/// <param name="Seed">Makes the faults and the load repeatable.</param>
/// <param name="Clients">The number of concurrent clients.</param>
internal sealed record ChaosOptions(TimeSpan Duration, int Seed, int Clients)
{
    /// <summary>The short run of <c>./test</c>. It has more time to converge, because the machine may be busy.</summary>
    internal static readonly ChaosOptions Short = new(TimeSpan.FromSeconds(30), Seed: 7, Clients: 6)
    {
        KillEvery = TimeSpan.FromSeconds(6),
        ServerEvery = TimeSpan.FromSeconds(12),
        CommitEvery = TimeSpan.FromSeconds(3),
        LockFor = TimeSpan.FromSeconds(8),
        SlowReaders = 10,
        ChecksGoals = false,
        ConvergeWithin = TimeSpan.FromMinutes(3),
    };

    /// <summary>The short run with one outage of the broker.</summary>
    internal static readonly ChaosOptions ShortOutage = new(TimeSpan.FromSeconds(6), Seed: 7, Clients: 3)
    {
        Replicas = 1,
        ChecksGoals = false,
        ConvergeWithin = TimeSpan.FromMinutes(3),
    };

    /// <summary>The short run on clusters, which kills a broker node and the primary once.</summary>
    internal static readonly ChaosOptions ShortCluster = new(TimeSpan.Zero, Seed: 7, Clients: 12)
    {
        ChecksGoals = false,
        ConvergeWithin = TimeSpan.FromMinutes(3),
    };

    /// <summary>The short run that loses messages once in each way.</summary>
    internal static readonly ChaosOptions ShortLosses = new(TimeSpan.Zero, Seed: 7, Clients: 3)
    {
        ComparisonInterval = TimeSpan.FromSeconds(3),
        ClientPause = TimeSpan.FromMilliseconds(20),
    };

    /// <summary>In a run of this length, every kind of fault must happen.</summary>
    private static readonly TimeSpan MinDurationForAllFaults = TimeSpan.FromMinutes(5);

    /// <summary>Whether a recovery, a pause or a response time above its goal fails the run. A test doesn't depend on the speed of its machine.</summary>
    public bool ChecksGoals { get; init; } = true;

    public TimeSpan RequestTimeout { get; init; } = TimeSpan.FromSeconds(20);

    /// <summary>The time between two requests of a client.</summary>
    public TimeSpan ClientPause { get; init; }

    /// <summary>The number of processes of each service.</summary>
    public int Replicas { get; init; } = 2;

    /// <summary>The average time between two faults of a service. It is longer if the killed process is not ready yet.</summary>
    public TimeSpan KillEvery { get; init; } = TimeSpan.FromSeconds(22);

    /// <summary>
    /// The average time between two faults of the database. Faults of the broker are four times as frequent, because half of them only
    /// close connections and its restart takes most of the time.
    /// </summary>
    public TimeSpan ServerEvery { get; init; } = TimeSpan.FromSeconds(22);

    /// <summary>The average time between two lost commit responses of a service.</summary>
    public TimeSpan CommitEvery { get; init; } = TimeSpan.FromSeconds(8);

    /// <summary>The average time between two rounds of the faults that run alone. The first round is at the start.</summary>
    public TimeSpan MeasureEvery { get; init; } = TimeSpan.FromMinutes(2);

    /// <summary>
    /// How long another session locks rows. It is longer than the lock timeout of the services (TransactionOptions: 10 s).
    /// </summary>
    public TimeSpan LockFor { get; init; } = TimeSpan.FromSeconds(12);

    /// <summary>
    /// The maximum time until every process has written to the new primary after a switchover: 15 s, doubled for a busy machine.
    /// </summary>
    public TimeSpan WriteAgainWithin { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>The number of clients that read long responses slowly.</summary>
    public int SlowReaders { get; init; } = 40;

    /// <summary>The maximum time after the last fault until both databases are consistent.</summary>
    public TimeSpan ConvergeWithin { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// The additional time for messages without an ID. A redelivered one waits until no other consumer can acknowledge the same message
    /// (docs/integrate/messages.md#messages-without-an-id).
    /// </summary>
    public TimeSpan WithoutIdWithin { get; init; } = TimeSpan.FromSeconds(40);

    /// <summary>The pause between two comparisons in a run that loses messages; null for that of a deployment.</summary>
    public TimeSpan? ComparisonInterval { get; init; }

    /// <summary>How long the check waits for late data after <see cref="ConvergeWithin"/>.</summary>
    public TimeSpan LateWithin { get; init; } = TimeSpan.FromMinutes(2);

    /// <summary>The time after which missing data counts as lost instead of late.</summary>
    public TimeSpan GiveUpAfter => ConvergeWithin + LateWithin;

    internal bool ExpectsEveryFault => Duration >= MinDurationForAllFaults;

    /// <summary>Called when a step starts and when a fault has ended.</summary>
    public Action<string>? OnProgress { get; init; }

    /// <summary>Called with a description of each request that has failed.</summary>
    public Action<string>? OnFailure { get; init; }

    /// <summary>
    /// Returns a separate random number generator for each task, so that the timing of the tasks doesn't change their choices.
    /// </summary>
    internal Random RandomFor(string task) => new(HashCode(task));

    private int HashCode(string task) => task.Aggregate(Seed, (hash, letter) => unchecked((hash * 31) + letter));
}

namespace ProductPlatform.Bench.Measuring;

/// <summary>The measurements of a workload.</summary>
internal sealed record Measurement
{
    /// <summary>The result, in the workload's unit.</summary>
    public required double Figure { get; init; }

    /// <summary>Null if the figure was measured once.</summary>
    public Variation? Variation { get; init; }

    /// <summary>Operations per second.</summary>
    public Spread? Throughput { get; init; }

    /// <summary>Median latency of the closed loop in ms.</summary>
    public Spread? P50 { get; init; }

    /// <summary>99th percentile of the latency of the closed loop in ms.</summary>
    public Spread? P99 { get; init; }

    /// <summary>Operations per second of the limit.</summary>
    public Spread? LimitThroughput { get; init; }

    /// <summary>Processor time of the limit per 1,000 operations in seconds.</summary>
    public double? LimitCpu { get; init; }

    /// <summary>Processor time per 1,000 operations in seconds, by process.</summary>
    public IReadOnlyDictionary<string, double> Cpu { get; init; } = new Dictionary<string, double>();

    /// <summary>Peak resident memory under load in MiB, by process.</summary>
    public IReadOnlyDictionary<string, double> PeakMemory { get; init; } = new Dictionary<string, double>();

    /// <summary>The share of the machine's processor time that the load generator used.</summary>
    public double? LoadShare { get; init; }

    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>Returns the median of the figures of several rounds.</summary>
    internal static Measurement FromRounds(IReadOnlyCollection<double> figures) =>
        new() { Figure = Spread.GetMedian(figures), Variation = Variation.From(figures) };
}

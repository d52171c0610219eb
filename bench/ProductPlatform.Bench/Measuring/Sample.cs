namespace ProductPlatform.Bench.Measuring;

/// <summary>The results of one round of load.</summary>
/// <param name="Operations">The number of successful operations.</param>
/// <param name="Seconds">The duration.</param>
/// <param name="P50">Median latency in ms; null if single operations are not timed.</param>
/// <param name="P99">99th percentile of the latency in ms.</param>
internal sealed record Sample(long Operations, double Seconds, double? P50 = null, double? P99 = null)
{
    /// <summary>Processor time of a limit that measures itself; null if it is measured from outside.</summary>
    public double? CpuSeconds { get; init; }

    /// <summary>Operations per second.</summary>
    internal double Rate => Operations / Seconds;

    /// <param name="latencies">The latencies in ms.</param>
    internal static Sample From(IReadOnlyCollection<double> latencies, double seconds)
    {
        double[] sorted = [.. latencies.Order()];
        return new Sample(sorted.Length, seconds, Percentile(sorted, 50), Percentile(sorted, 99));
    }

    private static double? Percentile(double[] sorted, int percent) =>
        sorted.Length == 0 ? null : sorted[(sorted.Length - 1) * percent / 100];
}

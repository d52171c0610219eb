namespace ProductPlatform.Bench.Measuring;

/// <summary>Runs the load on the platform and on its limit in turn, so that other work of the machine affects both.</summary>
internal sealed class Comparison(BenchOptions options, Meter meter)
{
    /// <summary>The meter of the limit; null if the limit measures itself.</summary>
    public Meter? LimitMeter { get; init; }

    /// <summary>Waits until the platform has finished the remaining work of a round, so that it doesn't affect the limit.</summary>
    public Func<Task>? Settle { get; init; }

    /// <summary>Like <see cref="Settle"/>, for a limit that is a platform too.</summary>
    public Func<Task>? SettleLimit { get; init; }

    /// <summary>How often the warm-up runs. For a like, .NET must optimize the code of three processes.</summary>
    public int WarmUps { get; init; } = 1;

    /// <param name="platform">Runs the load on the platform for a time.</param>
    /// <param name="limit">Runs the load on the limit for a time.</param>
    /// <param name="figure">Calculates the result. The default is the ratio of the median rates.</param>
    internal async Task<Measurement> RunAsync(
        Func<TimeSpan, Task<Sample>> platform,
        Func<TimeSpan, Task<Sample>> limit,
        Func<IReadOnlyList<Sample>, IReadOnlyList<Sample>, double>? figure = null
    )
    {
        for (var warmUp = 0; warmUp < WarmUps; warmUp++)
        {
            await platform(options.WarmUp);
            await (Settle?.Invoke() ?? Task.CompletedTask);
            if (LimitMeter is not null)
                await limit(options.WarmUp);
            await (SettleLimit?.Invoke() ?? Task.CompletedTask);
        }

        List<Sample> samples = [];
        List<Sample> limits = [];
        for (var round = 0; round < options.Rounds; round++)
        {
            samples.Add(await meter.MeasureAsync(() => platform(options.Round), Settle));
            limits.Add(
                LimitMeter is null ? await limit(options.Round) : await LimitMeter.MeasureAsync(() => limit(options.Round), SettleLimit)
            );
        }

        if (samples.Sum(sample => sample.Operations) == 0)
            throw new InvalidOperationException("No operation succeeded.");
        figure ??= Ratio;
        return new Measurement
        {
            Figure = figure(samples, limits),
            Variation = Variation.From(samples.Select((sample, round) => figure([sample], [limits[round]]))),
            Throughput = Spread.From(samples.Select(sample => (double?)sample.Rate)),
            P50 = Spread.From(samples.Select(sample => sample.P50)),
            P99 = Spread.From(samples.Select(sample => sample.P99)),
            LimitThroughput = Spread.From(limits.Select(sample => (double?)sample.Rate)),
            LimitCpu = LimitMeter?.CpuPerThousand.Values.Sum() ?? OwnCpu(limits),
            Cpu = meter.CpuPerThousand,
            PeakMemory = meter.PeakMemory,
            LoadShare = meter.LoadShare,
        };
    }

    /// <summary>Returns the platform's throughput divided by the limit's.</summary>
    internal static double Ratio(IReadOnlyList<Sample> samples, IReadOnlyList<Sample> limits) => MedianRate(samples) / MedianRate(limits);

    /// <summary>Returns the platform's time divided by the limit's.</summary>
    internal static double InverseRatio(IReadOnlyList<Sample> samples, IReadOnlyList<Sample> limits) => 1 / Ratio(samples, limits);

    internal static double MedianRate(IReadOnlyList<Sample> samples) =>
        Spread.From(samples.Select(sample => (double?)sample.Rate))?.Median ?? double.NaN;

    private static double? OwnCpu(List<Sample> limits) =>
        limits.Count > 0 && limits.All(limit => limit.CpuSeconds is not null)
            ? limits.Sum(limit => limit.CpuSeconds!.Value) * 1000 / limits.Sum(limit => limit.Operations)
            : null;
}

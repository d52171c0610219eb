using System.Globalization;
using ProductPlatform.Load.Bench.Measuring;
using ProductPlatform.Load.Bench.Platforms;

namespace ProductPlatform.Load.Bench.Workloads;

/// <summary>Sends likes at a fixed rate below the maximum. Measures how soon they are counted and whether a backlog grows.</summary>
internal static class SteadyLikeWorkloads
{
    private const double ShareOfMaxRate = 0.8;

    internal static IEnumerable<Workload> All =>
        [
            new("Likes from request to count in Admin, p99", "ms", "none", LagAsync) { Goal = Goal.AtMost(250) },
            new("Likes at 80 % of the maximum rate, growth of the backlog", "% of the likes", "none", SteadyAsync),
        ];

    private static async Task<Measurement> LagAsync(PlatformHost host)
    {
        var platform = await host.UseAsync(ListWorkloads.Small);
        var rate = await FindMaxRateAsync(host, platform) / 2;
        var meter = platform.NewMeter();
        List<Sample> lags = [];
        OpenLoopFigures? open = null;
        for (var round = 0; round < host.Options.Rounds; round++)
        {
            var lag = new LikeLag(platform);
            lags.Add(
                await meter.MeasureAsync(async () =>
                {
                    open = await lag.RunAsync(rate, host.Options.Round);
                    return Sample.From(lag.Latencies, open.Latency.Seconds);
                })
            );
        }

        return From(meter, lags, open!) with
        {
            Figure = Spread.From(lags.Select(sample => sample.P99))!.Median,
            Variation = Variation.From(lags.Select(sample => sample.P99!.Value)),
            Notes = [Describe(rate), "measured from sending the request"],
        };
    }

    private static async Task<Measurement> SteadyAsync(PlatformHost host)
    {
        var platform = await host.UseAsync(ListWorkloads.Small);
        var rate = await FindMaxRateAsync(host, platform) * ShareOfMaxRate;
        var meter = platform.NewMeter();
        var lag = new LikeLag(platform);
        OpenLoopFigures? open = null;
        var sample = await meter.MeasureAsync(async () =>
        {
            open = await lag.RunAsync(rate, host.Options.Steady);
            return Sample.From(lag.Latencies, open.Latency.Seconds);
        });
        var quarter = host.Options.Steady / 4;
        var second = Mean(quarter, 2 * quarter);
        var last = Mean(3 * quarter, 4 * quarter);
        return From(meter, [sample], open!) with
        {
            // The middles of the second and the last quarter are half of the time apart.
            Figure = Math.Max(0, last - second) * 100 / (rate * 2 * quarter.TotalSeconds),
            Notes =
            [
                Describe(rate),
                $"{host.Options.Steady.TotalSeconds:0} s; average backlog {second:N0} likes in the second quarter and {last:N0} in the last",
            ],
        };

        double Mean(TimeSpan from, TimeSpan to) =>
            lag.Waiting.Where(check => check.At >= from && check.At < to).Select(check => (double)check.Count).DefaultIfEmpty(0).Average();
    }

    /// <summary>Measures the maximum number of likes per second in a closed loop.</summary>
    private static async Task<double> FindMaxRateAsync(PlatformHost host, Platform platform)
    {
        await platform.SettleAsync();
        await LikeWorkloads.LikeAllProducts(platform).RunAsync(host.Options.WarmUp);
        var sample = await LikeWorkloads.LikeAllProducts(platform).RunAsync(host.Options.Round);
        await platform.SettleAsync();
        return sample.Rate;
    }

    private static Measurement From(Meter meter, IReadOnlyList<Sample> lags, OpenLoopFigures open) =>
        new()
        {
            Figure = double.NaN,
            Throughput = Spread.From(lags.Select(sample => (double?)sample.Rate)),
            P50 = Spread.From(lags.Select(sample => sample.P50)),
            P99 = Spread.From(lags.Select(sample => sample.P99)),
            OpenLoop = open,
            Cpu = meter.CpuPerThousand,
            PeakMemory = meter.PeakMemory,
            LoadShare = meter.LoadShare,
        };

    private static string Describe(double rate) => string.Create(CultureInfo.InvariantCulture, $"at {rate:N0} likes/s, open loop");
}

using ProductPlatform.Load.Bench.Clients;
using ProductPlatform.Load.Bench.Measuring;
using ProductPlatform.Load.Bench.Platforms;
using ProductPlatform.Load.Checking;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Load.Bench.Workloads;

/// <summary>
/// Measures what the regular comparison costs the rate of likes. Each turn of the comparing platform begins shortly before a comparison.
/// Otherwise, its likes would be compared during a pause or during the baseline's turn.
/// </summary>
internal static class ComparedLikesWorkload
{
    /// <summary>A comparison reads the likes of two intervals, so the third is the first with the usual amount of work.</summary>
    private const int WarmUps = 2;

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    internal static Workload Rate =>
        new("A visitor's like with the comparison", Units.Rate, "the same without the comparison", RunAsync) { Goal = Goal.AtLeast(0.95) };

    private static async Task<Measurement> RunAsync(PlatformHost host)
    {
        // Except in a quick run, this is the default interval.
        var interval = host.Options.Steady;
        var turn = interval / 3;
        var untilTurn = interval - turn / 3;
        var plain = new PlatformKind(ListWorkloads.Small) { IsQuiet = true, ComparisonInterval = TimeSpan.FromDays(1) };
        var baseline = await host.UseAsync(plain);
        var nextTurn = Task.Delay(untilTurn);
        var platform = await host.UseAsync(plain with { ComparisonInterval = interval }, plain);
        using var metrics = new ConsistencyMetrics(platform.AdminWorker);
        List<bool> hadComparison = [];

        var measured = await new Comparison(host.Options, platform.NewMeter())
        {
            LimitMeter = baseline.NewMeter(),
            Settle = platform.SettleAsync,
            WarmUps = WarmUps,
        }.RunAsync(_ => RunWithComparisonAsync(), _ => RunBaselineAsync());
        var note =
            $"turns of {turn.TotalSeconds:0} s; in {hadComparison.Skip(WarmUps).Count(had => had)} of {host.Options.Rounds}, a comparison ended under the load";

        // The meter's time includes the wait for each turn.
        return measured with
        {
            LoadShare = null,
            Notes = [.. measured.Notes, note],
        };

        async Task<Sample> RunWithComparisonAsync()
        {
            await nextTurn;
            var finished = await metrics.CountRoundsAsync();
            var load = VisitorLikes.RunAsync(platform, turn);
            await Eventually.IsTrueAsync(async () => await metrics.CountRoundsAsync() > finished, "a comparison has ended", Timeout, Pause);
            nextTurn = Task.Delay(untilTurn);
            hadComparison.Add(!load.IsCompleted);
            return await load;
        }

        async Task<Sample> RunBaselineAsync()
        {
            var sample = await VisitorLikes.RunAsync(baseline, turn);
            await baseline.SettleAsync();
            return sample;
        }
    }
}

using MySqlConnector;
using ProductPlatform.Load.Bench.Measuring;
using ProductPlatform.Load.Bench.Platforms;
using ProductPlatform.Load.Checking;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Load.Bench.Workloads;

/// <summary>Counts the rows that the database examines for one comparison of Admin and Main when nothing has changed.</summary>
internal static class IdleComparisonWorkload
{
    private const int SmallCatalogue = 1000;

    /// <summary>The jobs that scan tables run at most every 15 s, so the median of this many comparisons leaves them out.</summary>
    private const int ComparisonsPerRound = 5;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    internal static Workload Rows(BenchOptions options) =>
        new(
            $"A comparison without changes, {options.TenthCatalogue:N0} products",
            "× rows",
            $"{SmallCatalogue:N0} products, rows examined",
            RunAsync
        )
        {
            Goal = Goal.AtMost(2),
        };

    private static async Task<Measurement> RunAsync(PlatformHost host)
    {
        var small = await MeasureAsync(host, SmallCatalogue);
        var large = await MeasureAsync(host, host.Options.TenthCatalogue);
        return Measurement.FromRounds([.. large.Zip(small, (rows, baseline) => rows / baseline)]) with
        {
            Notes = [$"{GetMedian(large):N0} rows against {GetMedian(small):N0}"],
        };
    }

    private static async Task<List<double>> MeasureAsync(PlatformHost host, int products)
    {
        var platform = await host.UseAsync(
            new PlatformKind(products)
            {
                HasHistory = true,
                IsQuiet = true,
                ComparisonInterval = Interval,
            }
        );
        await platform.SettleAsync();

        // The counters are those of the whole server, and the APIs poll it.
        await Task.WhenAll(platform.AdminApi.StopAsync(), platform.MainApi.StopAsync());
        using var metrics = new ConsistencyMetrics(platform.AdminWorker);
        await Eventually.IsTrueAsync(
            async () => await metrics.CountCompletePassesAsync() > 0,
            "the first complete pass has ended",
            Timeout,
            Pause
        );

        // The newest likes count as changes for up to two minutes. Their rows would hide a growth of the others.
        await Task.Delay(2 * host.Options.Steady);
        await using var database = await Platform.OpenAsync(platform.Scenario.MainDatabase);
        List<double> rounds = [];
        for (var round = 0; round < host.Options.Rounds; round++)
            rounds.Add(await CountRowsAsync(database, metrics));

        if (await metrics.CountDifferencesAsync() > 0)
            throw new InvalidOperationException("The comparison has found differences in the generated rows.");

        await host.StopAllExceptAsync();
        return rounds;
    }

    private static async Task<double> CountRowsAsync(MySqlConnection database, ConsistencyMetrics metrics)
    {
        var finished = await WaitForMoreAsync(metrics, await metrics.CountRoundsAsync());
        List<double> rows = [];
        while (rows.Count < ComparisonsPerRound)
        {
            var before = finished;
            var examined = await ExaminedRows.CountAsync(database, async () => finished = await WaitForMoreAsync(metrics, before));
            rows.Add((double)examined / (finished - before));
        }

        return GetMedian(rows);
    }

    private static Task<int> WaitForMoreAsync(ConsistencyMetrics metrics, int finished) =>
        Eventually.GetAsync(metrics.CountRoundsAsync, comparisons => comparisons > finished, Timeout);

    private static double GetMedian(List<double> values) => Measurement.FromRounds(values).Figure;
}

using System.Collections.Concurrent;
using System.Diagnostics;
using ProductPlatform.Load.Bench.Clients;
using ProductPlatform.Load.Bench.Measuring;
using ProductPlatform.Load.Bench.Platforms;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Load.Bench.Workloads;

/// <summary>Sends likes at a fixed rate and measures how late Admin counts them and how many are waiting.</summary>
internal sealed class LikeLag(Platform platform)
{
    internal const string CountSql = "SELECT CAST(SUM(likes) AS SIGNED) FROM product";
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(5);
    private readonly ConcurrentBag<TimeSpan> _sent = [];
    private readonly List<(TimeSpan At, long Counted, long Sent)> _checks = [];
    private int _open;

    /// <summary>The number of likes at each check that were sent but not counted, including requests without a response.</summary>
    internal IReadOnlyList<(TimeSpan At, long Count)> Waiting =>
        [.. _checks.Select(check => (check.At, Math.Max(0, check.Sent - check.Counted)))];

    /// <summary>The times in ms from sending the n-th accepted like until n likes were counted.</summary>
    internal IReadOnlyCollection<double> Latencies
    {
        get
        {
            List<double> latencies = [];
            var check = 0;
            foreach (var (sent, number) in _sent.Order().Select((sent, index) => (sent, index + 1)))
            {
                while (check < _checks.Count && _checks[check].Counted < number)
                    check++;
                if (check < _checks.Count)
                    latencies.Add(Math.Max(0, (_checks[check].At - sent).TotalMilliseconds));
            }

            return latencies;
        }
    }

    /// <summary>Returns when all accepted likes are counted.</summary>
    internal async Task<OpenLoopFigures> RunAsync(double rate, TimeSpan time)
    {
        using var client = new LoadClient(platform.MainApi.Address);
        await using var admin = await Platform.OpenAsync(platform.Scenario.AdminDatabase);
        var before = await Platform.ReadAsync(admin, CountSql);
        var started = Stopwatch.GetTimestamp();
        var load = OpenLoop.RunAsync(rate, time, async () =>
        {
            var sent = Stopwatch.GetElapsedTime(started);
            Interlocked.Increment(ref _open);
            var accepted = await LikeWorkloads.LikeAsync(client, platform);
            if (accepted)
                _sent.Add(sent);
            Interlocked.Decrement(ref _open);
            return accepted;
        });
        await Eventually.IsTrueAsync(
            async () =>
            {
                var sent = _sent.Count;
                var isSent = load.IsCompleted;
                var counted = await Platform.ReadAsync(admin, CountSql) - before;
                _checks.Add((Stopwatch.GetElapsedTime(started), counted, sent + Volatile.Read(ref _open)));
                return isSent && counted >= sent;
            },
            "all likes are counted",
            time + TimeSpan.FromMinutes(3),
            CheckInterval
        );
        return await load;
    }
}

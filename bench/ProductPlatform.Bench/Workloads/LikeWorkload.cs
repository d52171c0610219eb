using ProductPlatform.Bench.Clients;
using ProductPlatform.Bench.Limits;
using ProductPlatform.Bench.Measuring;
using ProductPlatform.Bench.Platforms;

namespace ProductPlatform.Bench.Workloads;

/// <summary>Sends likes as the visitors of the shop do.</summary>
internal static class LikeWorkload
{
    internal const string Limit = "L2: bare MySqlConnector, same rows";

    internal static Workload Rate => new("A visitor's like", Units.Rate, Limit, RunAsync) { Goal = Goal.AtLeast(0.9) };

    private static async Task<Measurement> RunAsync(PlatformHost host)
    {
        var platform = await host.UseAsync(ListWorkload.Small);
        return await new Comparison(host.Options, platform.NewMeter()) { Settle = platform.SettleAsync, WarmUps = 3 }.RunAsync(
            time => VisitorLikes.RunAsync(platform, time),
            time => host.WriteRowsAsync(RowKind.Like, time)
        );
    }
}

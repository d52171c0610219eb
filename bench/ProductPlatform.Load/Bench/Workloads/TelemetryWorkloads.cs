using ProductPlatform.Load.Bench.Clients;
using ProductPlatform.Load.Bench.Measuring;
using ProductPlatform.Load.Bench.Platforms;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Load.Bench.Workloads;

/// <summary>Compares services that export traces, metrics and logs with services that don't.</summary>
internal static class TelemetryWorkloads
{
    internal static IEnumerable<Workload> All =>
        [
            Create("GET " + ListWorkloads.MainList, platform => new Wrk(platform.MainApi.Address, new WrkRequest(ListWorkloads.MainList))),
            Create("GET " + ListWorkloads.AdminList, platform => new Wrk(
                platform.AdminApi.Address,
                new WrkRequest(ListWorkloads.AdminList)
            )),
            Create("POST like", LikeWorkloads.LikeAllProducts, warmUps: 3),
        ];

    internal static Workload OfVisitors =>
        Create("A visitor's like", (platform, time) => VisitorLikes.RunAsync(platform, time), warmUps: 3);

    private static Workload Create(string request, Func<Platform, Wrk> load, int warmUps = 1) =>
        Create(request, (platform, time) => load(platform).RunAsync(time), warmUps);

    private static Workload Create(string request, Func<Platform, TimeSpan, Task<Sample>> load, int warmUps) =>
        new($"{request} with telemetry, {ListWorkloads.Small} products", Units.Rate, "the same without telemetry", host =>
            RunAsync(host, load, warmUps)
        );

    private static async Task<Measurement> RunAsync(PlatformHost host, Func<Platform, TimeSpan, Task<Sample>> load, int warmUps)
    {
        var plain = new PlatformKind(ListWorkloads.Small);
        var exporting = plain with { ExportsTelemetry = true };
        var limit = await host.UseAsync(plain, exporting);
        var platform = await host.UseAsync(exporting, plain);
        var before = host.TraceBytes;
        var measured = await new Comparison(host.Options, platform.NewMeter())
        {
            LimitMeter = limit.NewMeter(),
            Settle = platform.SettleAsync,
            WarmUps = warmUps,
        }.RunAsync(
            time => load(platform, time),
            async time =>
            {
                var sample = await load(limit, time);
                await limit.SettleAsync();
                return sample;
            }
        );

        // An exporter that sends nothing would meet the goal.
        await Eventually.IsTrueAsync(() => Task.FromResult(host.TraceBytes > before), "the services have exported traces");
        return measured with { Notes = [.. measured.Notes, $"{(host.TraceBytes - before) / 1000:N0} KB of traces were exported"] };
    }
}

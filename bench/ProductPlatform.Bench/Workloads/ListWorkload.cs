using ProductPlatform.Bench.Clients;
using ProductPlatform.Bench.Limits;
using ProductPlatform.Bench.Measuring;
using ProductPlatform.Bench.Platforms;

namespace ProductPlatform.Bench.Workloads;

/// <summary>Loads the complete list of the Python pair's clients.</summary>
internal static class ListWorkload
{
    internal const string AdminList = "/api/products";
    internal const string MainList = "/flask/api/products";
    internal const int Small = 100;

    internal static Workload Rate => new($"GET {MainList}, {Small} products", Units.Rate, "L1: bare Kestrel, same bytes", RunAsync);

    internal static Wrk CreateLoad(Platform platform) => new(platform.MainApi.Address, new WrkRequest(MainList));

    private static async Task<Measurement> RunAsync(PlatformHost host)
    {
        var platform = await host.UseAsync(Small);
        await using var limit = await HttpLimitProcess.StartAsync(await FixedAnswer.ReadAsync(new Uri(platform.MainApi.Address, MainList)));
        return await new Comparison(host.Options, platform.NewMeter()) { LimitMeter = limit.NewMeter() }.RunAsync(
            CreateLoad(platform).RunAsync,
            new Wrk(limit.Address, new WrkRequest(MainList)).RunAsync
        );
    }
}

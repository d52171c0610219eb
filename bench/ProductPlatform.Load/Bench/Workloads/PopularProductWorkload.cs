using Main.Data.Likes;
using ProductPlatform.Load.Bench.Clients;
using ProductPlatform.Load.Bench.Measuring;
using ProductPlatform.Load.Bench.Platforms;

namespace ProductPlatform.Load.Bench.Workloads;

/// <summary>Compares the page of a product with very many likes to that of a product without any.</summary>
internal static class PopularProductWorkload
{
    private const int Popular = 50;
    private const int Other = 20;

    internal static IEnumerable<Workload> For(BenchOptions options) =>
        [new($"Shop, product page, {options.LargeCatalogue:N0} likes", Units.Time, "a product without likes, time", MeasureAsync)];

    private static async Task<Measurement> MeasureAsync(PlatformHost host)
    {
        var platform = await host.UseAsync(host.Options.TenthCatalogue);
        await BulkRows.AddLikesAsync(platform.Scenario, Popular, host.Options.LargeCatalogue);
        await using (var db = platform.Scenario.OpenMain())
            await ProductTotals.RecountAsync(db, Popular, CancellationToken.None);

        return await new Comparison(host.Options, platform.NewMeter()).RunAsync(
            Open(Popular).RunAsync,
            Open(Other).RunAsync,
            Comparison.InverseRatio
        );

        Wrk Open(int product) =>
            new(platform.MainApi.Address, new WrkRequest($"/products/{product}")) { Connections = BenchOptions.Visitors };
    }
}

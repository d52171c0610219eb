using System.Globalization;
using ProductPlatform.Load.Bench.Clients;
using ProductPlatform.Load.Bench.Measuring;
using ProductPlatform.Load.Bench.Platforms;

namespace ProductPlatform.Load.Bench.Workloads;

/// <summary>Requests pages of a catalogue that is too large to read completely for each request.</summary>
internal static class LargeCatalogueWorkloads
{
    private const int Few = 1000;
    private const int PageSize = 100;

    /// <summary>The number of different requests of a workload.</summary>
    private const int Variants = 200;

    internal static IEnumerable<Workload> For(BenchOptions options)
    {
        var size = options.LargeCatalogue.ToString("N0", CultureInfo.InvariantCulture);
        var limit = $"the same at {Few:N0} products, time";
        return
        [
            new($"GET {ListWorkloads.MainList}?after=, {size} products", Units.Time, limit, host =>
                PageAsync(host, ListWorkloads.MainList)
            ),
            new($"GET {ListWorkloads.AdminList}?after=, {size} products", Units.Time, limit, host =>
                PageAsync(host, ListWorkloads.AdminList)
            ),
        ];
    }

    private static async Task<Measurement> PageAsync(PlatformHost host, string path)
    {
        var few = await host.UseAsync(Few, host.Options.LargeCatalogue);
        var large = await host.UseAsync(host.Options.LargeCatalogue, Few);
        return await new Comparison(host.Options, large.NewMeter()) { LimitMeter = few.NewMeter() }.RunAsync(
            Pages(large, path).RunAsync,
            Pages(few, path).RunAsync,
            Comparison.InverseRatio
        );
    }

    private static Wrk Pages(Platform platform, string path) =>
        new(
            platform.Api(path).Address,
            [
                .. Enumerable
                    .Range(0, Variants)
                    .Select(number => (long)number * (platform.Products - PageSize) / Variants)
                    .Select(after => new WrkRequest(string.Create(CultureInfo.InvariantCulture, $"{path}?limit={PageSize}&after={after}"))),
            ]
        );
}

using ProductPlatform.Bench.Clients;
using ProductPlatform.Bench.Measuring;
using ProductPlatform.Bench.Platforms;

namespace ProductPlatform.Bench.Workloads;

/// <summary>Searches a large catalogue through the API, as several people do, and compares it with a tenth of the products.</summary>
internal static class SearchWorkload
{
    private const int Searches = 200;
    private const int Clients = 16;

    internal static Workload For(BenchOptions options) =>
        new(
            FormattableString.Invariant($"Search of the API, {options.LargeCatalogue:N0} products, {Clients} clients"),
            Units.Time,
            "a tenth of the products, time",
            RunAsync
        );

    private static async Task<Measurement> RunAsync(PlatformHost host)
    {
        var small = await host.UseAsync(host.Options.TenthCatalogue);
        var large = await host.UseAsync(host.Options.LargeCatalogue, host.Options.TenthCatalogue);
        return await new Comparison(host.Options, large.NewMeter()) { LimitMeter = small.NewMeter() }.RunAsync(
            (await CreateLoadAsync(large)).RunAsync,
            (await CreateLoadAsync(small)).RunAsync,
            Comparison.InverseRatio
        );
    }

    internal static async Task<Wrk> CreateLoadAsync(Platform platform)
    {
        // The first search waits until the titles are in memory.
        using var http = new HttpClient { BaseAddress = platform.AdminApi.Address };
        await http.GetStringAsync($"{ListWorkload.AdminList}?limit=1&search=1");
        var requests = Enumerable
            .Range(1, Searches)
            .Select(number => (long)number * platform.Products / Searches)
            .Select(product => new WrkRequest($"{ListWorkload.AdminList}?limit=100&search=Product%20{product}%20"));
        return new Wrk(platform.AdminApi.Address, [.. requests]) { Connections = Clients };
    }
}

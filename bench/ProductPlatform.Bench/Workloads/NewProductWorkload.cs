using ProductPlatform.Bench.Clients;
using ProductPlatform.Bench.Limits;
using ProductPlatform.Bench.Measuring;
using ProductPlatform.Bench.Platforms;
using ProductPlatform.TestEnvironment.Fleets;

namespace ProductPlatform.Bench.Workloads;

/// <summary>Creates products through the API, with a token.</summary>
internal static class NewProductWorkload
{
    private const string Path = "/api/v2/products";

    internal static Workload Rate => new($"POST {Path}", Units.Rate, LikeWorkload.Limit, RunAsync);

    internal static async Task<Wrk> CreateLoadAsync(Platform platform)
    {
        var create = new WrkRequest(Path, "POST", $$"""{"title":"A new product","image":"{{BulkRows.Image}}"}""");
        return new Wrk(platform.AdminApi.Address, create)
        {
            Headers = new Dictionary<string, string>
            {
                ["Content-Type"] = "application/json",
                ["Authorization"] = $"Bearer {await Staff.AddTokenAsync(platform.Scenario)}",
            },
        };
    }

    private static async Task<Measurement> RunAsync(PlatformHost host)
    {
        var platform = await host.UseAsync(ListWorkload.Small);
        var service = await CreateLoadAsync(platform);
        return await new Comparison(host.Options, platform.NewMeter()) { Settle = platform.SettleAsync }.RunAsync(service.RunAsync, time =>
            host.WriteRowsAsync(RowKind.Product, time)
        );
    }
}

using ProductPlatform.Load.Bench.Clients;
using ProductPlatform.Load.Bench.Limits;
using ProductPlatform.Load.Bench.Measuring;
using ProductPlatform.Load.Bench.Platforms;
using ProductPlatform.Load.Traffic;

namespace ProductPlatform.Load.Bench.Workloads;

/// <summary>Creates products through the API.</summary>
internal static class ProductWorkloads
{
    private const string Versioned = "/api/v2/products";

    internal static IEnumerable<Workload> All =>
        [
            new($"POST {ListWorkloads.AdminList}", Units.Rate, LikeWorkloads.Limit, host => CreateAsync(host, ListWorkloads.AdminList)),
            new($"POST {Versioned}", Units.Rate, LikeWorkloads.Limit, host => CreateAsync(host, Versioned)),
        ];

    private static async Task<Measurement> CreateAsync(PlatformHost host, string path)
    {
        var platform = await host.UseAsync(ListWorkloads.Small);
        var create = new WrkRequest(path, "POST", $$"""{"title":"A new product","image":"{{BulkRows.Image}}"}""");
        Dictionary<string, string> headers = new() { ["Content-Type"] = "application/json" };
        if (path == Versioned)
            headers["Authorization"] = $"Bearer {await Staff.AddTokenAsync(platform.Scenario)}";
        var service = new Wrk(platform.AdminApi.Address, create) { Headers = headers };
        return await new Comparison(host.Options, platform.NewMeter()) { Settle = platform.SettleAsync }.RunAsync(service.RunAsync, time =>
            host.WriteRowsAsync(RowKind.Product, time)
        );
    }
}

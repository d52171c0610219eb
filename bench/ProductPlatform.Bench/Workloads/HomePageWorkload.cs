using ProductPlatform.Bench.Clients;
using ProductPlatform.Bench.Measuring;
using ProductPlatform.Bench.Platforms;

namespace ProductPlatform.Bench.Workloads;

/// <summary>Opens the shop's home page with the headers of a browser, so that nearly every response comes from the cache.</summary>
internal static class HomePageWorkload
{
    internal static readonly IReadOnlyDictionary<string, string> BrowserHeaders = new Dictionary<string, string>
    {
        ["Accept"] = "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8",
        ["Accept-Encoding"] = "gzip, deflate, br, zstd",
        ["Accept-Language"] = "en-US,en;q=0.9",
    };

    internal static Workload Rate => new("The home page, repeated", Units.Rate, "the API list", RunAsync);

    internal static Wrk CreateLoad(Platform platform) => new(platform.MainApi.Address, new WrkRequest("/")) { Headers = BrowserHeaders };

    private static async Task<Measurement> RunAsync(PlatformHost host)
    {
        var platform = await host.UseAsync(ListWorkload.Small);
        return await new Comparison(host.Options, platform.NewMeter()).RunAsync(
            CreateLoad(platform).RunAsync,
            ListWorkload.CreateLoad(platform).RunAsync
        );
    }
}

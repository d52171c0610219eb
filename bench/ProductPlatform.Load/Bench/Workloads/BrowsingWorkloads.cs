using System.Globalization;
using ProductPlatform.Load.Bench.Clients;
using ProductPlatform.Load.Bench.Measuring;
using ProductPlatform.Load.Bench.Platforms;
using ProductPlatform.Load.Processes;
using ProductPlatform.Load.Traffic;

namespace ProductPlatform.Load.Bench.Workloads;

/// <summary>Searches, sorts and filters a large catalogue in the API, the dashboard and the shop, as several people do.</summary>
internal static class BrowsingWorkloads
{
    private const string UserName = "bench-staff";

    /// <summary>The number of different searches of a workload.</summary>
    private const int Searches = 200;

    private static readonly (string Name, Func<int, string> Path)[] Requests =
    [
        ("API, search", number => $"{ListWorkloads.AdminList}?limit=100&search=Product%20{number}%20"),
        ("Dashboard, list", _ => "/admin/products"),
        ("Dashboard, search", number => $"/admin/products?q={number}"),
        ("Dashboard, search for a word of all titles", _ => "/admin/products?q=catalogue"),
        ("Dashboard, sort by title", _ => "/admin/products?sort=title"),
        ("Dashboard, products without likes", _ => "/admin/products?likes=0"),
        ("Shop, search", number => $"/?q={number}"),
        ("Shop, search for a word of all titles", _ => "/?q=catalogue"),
        ("Shop, most liked", _ => "/?sort=likes"),
    ];

    internal static IEnumerable<Workload> For(BenchOptions options) =>
        [
            .. Requests.Select(request => new Workload(
                $"{request.Name}, {Format(options.LargeCatalogue)} products, {BenchOptions.Visitors} clients, p99",
                "ms",
                "none",
                host => MeasureLatencyAsync(host, request.Path)
            )),
            new($"Dashboard, list, {Format(options.LargeCatalogue)} products, peak memory of Admin.Api", "MiB", "none", MeasureMemoryAsync),
            new(
                $"API, search, {Format(options.LargeCatalogue)} products",
                Units.Time,
                $"the same with {Format(options.TenthCatalogue)} products, time",
                MeasureGrowthAsync
            ),
        ];

    private static async Task<Measurement> MeasureLatencyAsync(PlatformHost host, Func<int, string> path)
    {
        var platform = await host.UseAsync(host.Options.LargeCatalogue);
        var load = await CreateLoadAsync(platform, path);
        return await new Comparison(host.Options, platform.NewMeter()).RunAsync(load.RunAsync, limit: null, (samples, _) =>
            GetP99(samples)
        );
    }

    private static double GetP99(IReadOnlyList<Sample> samples) => Spread.From(samples.Select(sample => sample.P99))!.Median;

    /// <summary>Measures from the start of a new process, so that it includes reading the titles for both kinds of search.</summary>
    private static async Task<Measurement> MeasureMemoryAsync(PlatformHost host)
    {
        var platform = await host.UseAsync(host.Options.LargeCatalogue);
        await platform.AdminApi.StopAsync();
        await platform.AdminApi.StartAsync();
        var list = await CreateLoadAsync(platform, _ => "/admin/products");
        await list.RunAsync(4 * host.Options.WarmUp);
        var peak = ProcessUsage.PeakMiB(platform.AdminApi.ProcessId);
        return new Measurement
        {
            Figure = peak,
            PeakMemory = new Dictionary<string, double> { [platform.AdminApi.Name] = peak },
        };
    }

    private static async Task<Measurement> MeasureGrowthAsync(PlatformHost host)
    {
        var (_, path) = Requests[0];
        var small = await host.UseAsync(host.Options.TenthCatalogue, host.Options.LargeCatalogue);
        var large = await host.UseAsync(host.Options.LargeCatalogue, host.Options.TenthCatalogue);
        return await new Comparison(host.Options, large.NewMeter()) { LimitMeter = small.NewMeter() }.RunAsync(
            (await CreateLoadAsync(large, path)).RunAsync,
            (await CreateLoadAsync(small, path)).RunAsync,
            Comparison.InverseRatio
        );
    }

    private static async Task<Wrk> CreateLoadAsync(Platform platform, Func<int, string> path)
    {
        var requests = Enumerable
            .Range(1, Searches)
            .Select(number => new WrkRequest(path((int)((long)number * platform.Products / Searches))))
            .Distinct()
            .ToList();
        var isShop = requests[0].Path.StartsWith("/?", StringComparison.Ordinal);
        var api = isShop ? platform.MainApi : platform.AdminApi;

        // The first search waits until the titles are in memory.
        using var client = new LoadClient(api.Address);
        await client.SendAsync(HttpMethod.Get, isShop ? "/?q=1" : $"{ListWorkloads.AdminList}?limit=1&search=1");
        return new Wrk(api.Address, requests)
        {
            Connections = BenchOptions.Visitors,
            Headers = new Dictionary<string, string> { ["Cookie"] = isShop ? "" : await SignInAsync(platform, api) },
        };
    }

    private static async Task<string> SignInAsync(Platform platform, Replica api)
    {
        var name = $"{UserName}-{Guid.NewGuid():n}";
        await Staff.AddAsync(platform.Scenario, name);
        return await Staff.SignInAsync(api.Address, name);
    }

    private static string Format(int products) => products.ToString("N0", CultureInfo.InvariantCulture);
}

using ProductPlatform.Bench.Clients;
using ProductPlatform.Bench.Limits;
using ProductPlatform.Bench.Measuring;
using ProductPlatform.Bench.Platforms;

namespace ProductPlatform.Bench.Workloads;

/// <summary>Opens single pages of small shops that have never had any load. Each result is the worst median of all sizes and kinds.</summary>
internal static class QuietShopWorkloads
{
    private const string Limit = "L4 at that pace, time";

    private static readonly PlatformKind[] Kinds = [CreateKind(40), CreateKind(450), CreateKind(2000)];

    internal static PlatformKind Typical => Kinds[1];

    internal static IEnumerable<Workload> All =>
        [
            // The broker would also look after the queues of stopped platforms, so this comes first.
            .. IdleWorkload.All,
            new("Quiet shop, a page or search every 2 s", Units.Time, Limit, host => CompareAsync(host, seconds: 2, visits: 24))
            {
                Goal = Goal.AtMost(2),
            },
            new("Quiet shop, a page or search every 15 s", Units.Time, Limit, host => CompareAsync(host, seconds: 15, visits: 12))
            {
                Goal = Goal.AtMost(2),
            },
            new("Quiet shop, rows examined during a request", "rows", "none", CountRowsAsync),
            new("Quiet shop, the first page after /ready", Units.Time, "the tenth page, time", OpenFirstPagesAsync)
            {
                Goal = Goal.AtMost(5),
            },
        ];

    internal static PlatformKind CreateKind(int products) => new(products) { HasCategories = true, IsQuiet = true };

    /// <summary>After the start, Main.Api renders pages in the background, and .NET compiles frequently used methods again.</summary>
    internal static Task WaitForWarmUpAsync(PlatformHost host) => Task.Delay(5 * host.Options.WarmUp);

    private static (string Kind, string Path) GetRequest(int number) =>
        (number % 4) switch
        {
            0 => ("page", "/"),
            1 => ("search", $"/?q=product+{number}"),
            2 => ("page", $"/products/{number}"),
            _ => ("search", "/?q=stoneware"),
        };

    private static async Task<List<Platform>> StartAsync(PlatformHost host)
    {
        List<Platform> shops = [];
        foreach (var kind in Kinds)
            shops.Add(await host.UseAsync(kind, Kinds));
        return shops;
    }

    /// <summary>The shops and the limit take turns, so that each gets one request in an interval.</summary>
    private static async Task<Measurement> CompareAsync(PlatformHost host, int seconds, int visits)
    {
        var shops = await StartAsync(host);
        using var http = new HttpClient { BaseAddress = shops[0].MainApi.Address };
        var samples = new PageSamples(await http.GetStringAsync("/products/1"), await http.GetStringAsync("/"), shops[0].Products);
        await using var limit = await HttpLimitProcess.StartAsync(samples, shops[0].Scenario.MainDatabase);
        using var browser = new PageTimer(HomePageWorkload.BrowserHeaders);
        Uri[] addresses = [limit.Address, .. shops.Select(shop => shop.MainApi.Address)];
        foreach (var address in addresses)
            await browser.TimeAsync(address, "/");

        await WaitForWarmUpAsync(host);
        List<(Uri Address, string Kind, double Milliseconds)> times = [];
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(host.Options.Quick ? 1 : seconds) / addresses.Length);
        foreach (var (kind, path) in Enumerable.Range(0, host.Options.Quick ? 2 : visits).Select(GetRequest))
        {
            foreach (var address in addresses)
            {
                await timer.WaitForNextTickAsync();
                times.Add((address, kind, await browser.TimeAsync(address, path)));
            }
        }

        var medians = times
            .GroupBy(time => (time.Address, time.Kind), time => time.Milliseconds)
            .ToDictionary(group => group.Key, Spread.GetMedian);
        var limits = times.Where(time => time.Address == limit.Address).ToLookup(time => time.Kind, time => time.Milliseconds);
        var variations = times
            .Where(time => time.Address != limit.Address)
            .GroupBy(time => (time.Address, time.Kind), time => time.Milliseconds)
            .Select(group => Variation.From(group.Zip(limits[group.Key.Kind], (shop, bare) => shop / bare)))
            .ToList();
        return new Measurement
        {
            Variation = host.Options.Quick
                ? null
                : new Variation(variations.Max(range => range!.Low), variations.Max(range => range!.High)),
            Figure = medians
                .Where(median => median.Key.Address != limit.Address)
                .Max(median => median.Value / medians[(limit.Address, median.Key.Kind)]),
            Notes =
            [
                .. shops.Select(shop => Describe($"{shop.Products:N0} products", shop.MainApi.Address)),
                Describe("baseline", limit.Address),
            ],
        };

        string Describe(string name, Uri address) =>
            $"{name}: page {medians[(address, "page")]:0.0} ms, search {medians[(address, "search")]:0.0} ms";
    }

    /// <summary>Counts for all processes. The median leaves out the requests during which an API has reloaded its caches.</summary>
    private static async Task<Measurement> CountRowsAsync(PlatformHost host)
    {
        var shops = await StartAsync(host);
        await using var database = await Platform.OpenAsync(shops[0].Scenario.MainDatabase);
        using var browser = new PageTimer(HomePageWorkload.BrowserHeaders);
        List<double> rows = [];
        foreach (var (_, path) in Enumerable.Range(0, 4).Select(GetRequest))
        {
            await Task.Delay(TimeSpan.FromSeconds(2));
            foreach (var shop in shops)
                rows.Add(await ExaminedRows.CountAsync(database, () => browser.TimeAsync(shop.MainApi.Address, path)));
        }

        return new Measurement
        {
            Figure = Spread.GetMedian(rows),
            Notes = [$"the median of {rows.Count} requests; the most is {rows.Max()}"],
        };
    }

    /// <summary>Each page has another number, so none comes from the cache.</summary>
    private static async Task<Measurement> OpenFirstPagesAsync(PlatformHost host)
    {
        var api = (await host.UseAsync(Typical)).MainApi;
        List<double[]> starts = [];
        for (var round = 0; round < host.Options.Rounds; round++)
        {
            await api.RestartAsync();
            using var browser = new PageTimer(HomePageWorkload.BrowserHeaders);
            await browser.TimeAsync(api.Address, "/ready");
            var times = new double[10];
            for (var page = 0; page < times.Length; page++)
                times[page] = await browser.TimeAsync(api.Address, $"/?page={page + 1}");
            starts.Add(times);
        }

        var first = Spread.GetMedian(starts.Select(times => times[0]));
        var tenth = Spread.GetMedian(starts.Select(times => times[^1]));
        return new Measurement
        {
            Figure = first / tenth,
            Variation = Variation.From(starts.Select(times => times[0] / times[^1])),
            Notes = [$"{first:0.0} ms against {tenth:0.0} ms"],
        };
    }
}

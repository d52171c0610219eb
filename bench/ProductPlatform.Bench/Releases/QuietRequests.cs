using ProductPlatform.Bench.Clients;
using ProductPlatform.Bench.Measuring;
using ProductPlatform.Bench.Platforms;
using ProductPlatform.Bench.Workloads;

namespace ProductPlatform.Bench.Releases;

/// <summary>Sends a request to each of two small shops every two seconds. No product or search is repeated.</summary>
internal static class QuietRequests
{
    private const int Visits = 16;

    private static readonly TimeSpan Pace = TimeSpan.FromSeconds(2);

    private static readonly Request[] Requests =
    [
        new("a product, API", number => $"/storefront/v1/products/{number}"),
        new("a search, API", number => $"/storefront/v1/products?search=product+{number}"),
        new("a product, page", number => $"/products/{number}"),
        new("a search, page", number => $"/?q=product+{number}"),
    ];

    internal static IEnumerable<Workload> All
    {
        get
        {
            Task<ILookup<Request, Times>>? times = null;
            return Requests.Select(request => new Workload(
                $"Quiet shop, {request.Name}",
                Units.Time,
                ReleaseWorkloads.Baseline,
                async host => Compare([.. (await (times ??= TimeAsync(host)))[request]])
            )
            {
                Goal = Goal.AtMost(0.6),
            });
        }
    }

    private static async Task<ILookup<Request, Times>> TimeAsync(PlatformHost host)
    {
        var (today, released) = await host.UseBothAsync(QuietShopWorkloads.Typical);
        using var browser = new PageTimer(HomePageWorkload.BrowserHeaders);
        await browser.TimeAsync(today.MainApi.Address, "/");
        await browser.TimeAsync(released.MainApi.Address, "/");
        await QuietShopWorkloads.WaitForWarmUpAsync(host);

        using var timer = new PeriodicTimer(Pace / 2);
        List<(Request Request, Times Times)> times = [];
        var number = 10;
        for (var visit = 0; visit < (host.Options.Quick ? 1 : Visits); visit++)
        {
            foreach (var request in Requests)
            {
                var path = request.GetPath(++number);
                times.Add((request, new Times(await TimeNextAsync(today, path), await TimeNextAsync(released, path))));
            }
        }

        return times.ToLookup(time => time.Request, time => time.Times);

        async Task<double> TimeNextAsync(Platform shop, string path)
        {
            await timer.WaitForNextTickAsync();
            return await browser.TimeAsync(shop.MainApi.Address, path);
        }
    }

    private static Measurement Compare(List<Times> times)
    {
        var today = Spread.GetMedian(times.Select(time => time.Today));
        var released = Spread.GetMedian(times.Select(time => time.Released));
        return new Measurement
        {
            Figure = today / released,
            Variation = Variation.From(times.Select(time => time.Today / time.Released)),
            Notes = [$"{today:0.0} ms against {released:0.0} ms"],
        };
    }

    private sealed record Request(string Name, Func<int, string> GetPath);

    /// <summary>The milliseconds of the same request in both shops.</summary>
    private sealed record Times(double Today, double Released);
}

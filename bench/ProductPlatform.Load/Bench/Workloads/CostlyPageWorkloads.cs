using ProductPlatform.Load.Bench.Clients;
using ProductPlatform.Load.Bench.Measuring;
using ProductPlatform.Load.Bench.Platforms;

namespace ProductPlatform.Load.Bench.Workloads;

/// <summary>Compares the pages that an anonymous client can make most expensive with ordinary ones. The cache is off for both.</summary>
internal static class CostlyPageWorkloads
{
    private const int PageSize = 24;

    internal static IEnumerable<Workload> For(BenchOptions options)
    {
        var products = options.TenthCatalogue;
        var middle = products / PageSize / 2;
        return
        [
            Page("invented cookies", cookieName => new("/", Cookie: InventCookies(cookieName, products))),
            Page("a shared list of 200 products by price", _ => new($"/likes?products={string.Join('-', Spread(products))}&sort=price")),
            Page("the last page by price", _ => new("/?sort=price&page=999999")),
            Page("a misspelled category", _ => new("/?category=Kitch%C3%A9n")),
            Search("the last page by price", "/?q=e&sort=price&page=999999"),
            Search("a middle page of a category by likes", $"/?q=e&category={BulkRows.Category}&sort=likes&page={middle / 3}"),
        ];

        Workload Page(string name, Func<Func<string, string>, WrkRequest> create) =>
            new(
                FormattableString.Invariant($"Costly page, {name}, {products:N0} products"),
                Units.Time,
                "the uncached home page, time",
                host => MeasureAsync(host, create, "/")
            );

        Workload Search(string name, string path) =>
            new(
                FormattableString.Invariant($"Costly search, {name}, {products:N0} products"),
                Units.Time,
                "an ordinary search, time",
                host => MeasureAsync(host, _ => new(path), "/?q=product%20471")
            );
    }

    /// <param name="create">Gets a function that returns the full name of a cookie.</param>
    private static async Task<Measurement> MeasureAsync(PlatformHost host, Func<Func<string, string>, WrkRequest> create, string ordinary)
    {
        var platform = await host.UseAsync(host.Options.TenthCatalogue);
        using var shop = VisitorLikes.CreateClient(platform);
        var visitor = (await VisitorLikes.SendAsync(shop, new WrkRequest("/products/1/like", "POST"))).Split('=')[0];

        // The first search waits until the titles are in memory.
        await shop.GetStringAsync("/?q=1");
        return await new Comparison(host.Options, platform.NewMeter()).RunAsync(
            Send(create(name => visitor.Replace("visitor", name, StringComparison.Ordinal))).RunAsync,
            Send(new WrkRequest(ordinary)).RunAsync,
            Comparison.InverseRatio
        );

        Wrk Send(WrkRequest request) =>
            new(platform.MainApi.Address, request) { Connections = BenchOptions.Visitors, Headers = PageWorkloads.BrowserHeaders };
    }

    /// <summary>Each cookie of a visitor could have likes, and the unsigned cookie lists as many products as the shop reads.</summary>
    private static string InventCookies(Func<string, string> getName, int products) =>
        string.Join(
            "; ",
            Enumerable
                .Range(1, 20)
                .Select(number => $"visitor-shop-{number}=x{number}")
                .Append($"{getName("likes")}={string.Join('.', Spread(products))}")
        );

    private static IEnumerable<int> Spread(int products) => Enumerable.Range(1, 200).Select(number => number * (products / 200));
}

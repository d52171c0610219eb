using ProductPlatform.Load.Bench.Clients;
using ProductPlatform.Load.Bench.Measuring;
using ProductPlatform.Load.Bench.Platforms;

namespace ProductPlatform.Load.Bench.Workloads;

/// <summary>Opens the shop's pages with the headers of a browser.</summary>
internal static class PageWorkloads
{
    private const string ApiList = "the API list";
    private const string StorefrontList = "/storefront/v1/products";
    private const int LikesPerSecond = 500;

    private static readonly (string Name, string Path)[] Pages =
    [
        ("home", "/"),
        ("category", $"/?category={BulkRows.Category}"),
        ("product", "/products/90"),
    ];

    internal static readonly IReadOnlyDictionary<string, string> BrowserHeaders = new Dictionary<string, string>
    {
        ["Accept"] = "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8",
        ["Accept-Encoding"] = "gzip, deflate, br, zstd",
        ["Accept-Language"] = "en-US,en;q=0.9",
    };

    private enum Audience
    {
        New,
        WithLikes,
    }

    internal static IEnumerable<Workload> SmallCatalogue =>
        [
            .. Pages.Select(page => Compare($"Pages, {page.Name}", page.Path, Audience.New)),
            .. Pages.Select(page => Compare($"Pages, {page.Name}, visitors with likes", page.Path, Audience.WithLikes)),
            new($"Pages, all three, {LikesPerSecond} likes a second", Units.Rate, "the same without likes", MeasureWithLikesAsync)
            {
                Goal = Goal.AtLeast(0.6),
            },
            new($"GET {StorefrontList}", Units.Rate, ListWorkloads.Limit, host =>
                ListWorkloads.ListAsync(host, StorefrontList, ListWorkloads.Small)
            ),
        ];

    internal static Workload Uncached(BenchOptions options) =>
        new(
            $"Uncached pages, {options.LargeCatalogue:N0} products, {5 * options.LargeCatalogue:N0} likes",
            Units.Time,
            "a tenth of both, time",
            MeasureGrowthAsync
        );

    private static Workload Compare(string name, string path, Audience audience) =>
        new(name, Units.Rate, ApiList, host => CompareAsync(host, path, audience));

    private static async Task<Measurement> CompareAsync(PlatformHost host, string path, Audience audience)
    {
        var platform = await host.UseAsync(ListWorkloads.Small);
        var pages = await CreateLoadAsync(platform, [path], audience);
        var list = new Wrk(platform.MainApi.Address, new WrkRequest(ListWorkloads.MainList));
        return await new Comparison(host.Options, platform.NewMeter()).RunAsync(pages.RunAsync, list.RunAsync);
    }

    private static async Task<Measurement> MeasureWithLikesAsync(PlatformHost host)
    {
        var platform = await host.UseAsync(ListWorkloads.Small);
        var pages = await CreateLoadAsync(platform, Pages.Select(page => page.Path), Audience.New, Audience.WithLikes);
        OpenLoopFigures? lastLikes = null;
        var measured = await new Comparison(host.Options, platform.NewMeter()) { Settle = platform.SettleAsync, WarmUps = 3 }.RunAsync(
            async time =>
            {
                using var shop = VisitorLikes.CreateClient(platform);
                var waiting = new Queue<WrkRequest>(await VisitorLikes.PrepareAsync(platform, (int)(time.TotalSeconds * LikesPerSecond)));
                var likes = OpenLoop.RunAsync(LikesPerSecond, time, async () =>
                {
                    await VisitorLikes.SendAsync(shop, waiting.Dequeue());
                    return true;
                });
                var sample = await pages.RunAsync(time);
                lastLikes = await likes;
                return sample;
            },
            pages.RunAsync
        );
        return measured with { OpenLoop = lastLikes, Notes = ["the latencies at a fixed rate are those of the likes"] };
    }

    private static async Task<Measurement> MeasureGrowthAsync(PlatformHost host)
    {
        var small = await host.UseAsync(host.Options.TenthCatalogue, host.Options.LargeCatalogue);
        var large = await host.UseAsync(host.Options.LargeCatalogue, host.Options.TenthCatalogue);
        return await new Comparison(host.Options, large.NewMeter()) { LimitMeter = small.NewMeter() }.RunAsync(
            (await PrepareAsync(large)).RunAsync,
            (await PrepareAsync(small)).RunAsync,
            Comparison.InverseRatio
        );

        static async Task<Wrk> PrepareAsync(Platform platform)
        {
            const int likedProducts = 1000;
            await BulkRows.SpreadLikesAsync(platform.Scenario, platform.Products, likedProducts, 5 * platform.Products / likedProducts);
            // The first search waits until the titles are in memory, which every page begins to prepare.
            using var client = new LoadClient(platform.MainApi.Address);
            await client.SendAsync(HttpMethod.Get, "/?q=1");
            string[] paths = [.. Pages.Select(page => page.Path), "/?sort=likes", "/?sort=price", $"/products/{platform.Products}"];
            return await CreateLoadAsync(platform, paths, Audience.New);
        }
    }

    private static async Task<Wrk> CreateLoadAsync(Platform platform, IEnumerable<string> paths, params Audience[] audiences)
    {
        using var shop = VisitorLikes.CreateClient(platform);
        var cookies = await Task.WhenAll(audiences.Select(audience => CreateCookiesAsync(shop, audience)));
        return new Wrk(platform.MainApi.Address, [.. from cookie in cookies from path in paths select new WrkRequest(path, Cookie: cookie)])
        {
            Headers = BrowserHeaders,
        };
    }

    private static async Task<string> CreateCookiesAsync(HttpClient shop, Audience audience)
    {
        if (audience == Audience.New)
            return "";

        var visitor = await VisitorLikes.SendAsync(shop, new WrkRequest("/products/90/like", "POST"));
        return $"{visitor}; {await VisitorLikes.SendAsync(shop, new WrkRequest("/hearts", Cookie: visitor))}";
    }
}

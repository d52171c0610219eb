using ProductPlatform.Bench.Clients;
using ProductPlatform.Bench.Limits;
using ProductPlatform.Bench.Measuring;
using ProductPlatform.Bench.Platforms;
using ProductPlatform.TestEnvironment.Fleets;

namespace ProductPlatform.Bench.Workloads;

/// <summary>
/// Opens many different pages in four languages, with the default settings. Three of four are product pages, and the others are the first
/// pages of categories. Hardly any is in the cache.
/// </summary>
internal static class RandomPageWorkloads
{
    private const string Limit = "L4: bare Razor page, same size";
    private const int Requests = 40_000;
    private const int PagesOfCategory = 5;
    private const int LikesOfVisitor = 10;

    /// <summary>Gives .NET the time to optimize the code of the limit.</summary>
    private const int WarmUpsAfterStart = 5;

    internal static readonly string[] Languages =
    [
        "en-US,en;q=0.9",
        "de-DE,de;q=0.9,en;q=0.8",
        "es-ES,es;q=0.9",
        "fr-FR,fr;q=0.9,en;q=0.8",
    ];

    internal static IEnumerable<Workload> For(BenchOptions options)
    {
        var name = FormattableString.Invariant($"Random pages, {options.TenthCatalogue:N0} products");
        return
        [
            new(name, Units.Rate, Limit, host => CompareAsync(host, platform => Task.FromResult(CreateLoad(platform)), WarmUpsAfterStart))
            {
                Goal = Goal.AtLeast(0.8),
            },
            new($"{name}, a visitor with likes and without JavaScript", Units.Rate, Limit, host =>
                CompareAsync(host, CreateVisitorLoadAsync)
            ),
        ];
    }

    internal static PlatformKind Kind(BenchOptions options) => new(options.TenthCatalogue) { HasCategories = true };

    internal static Wrk CreateLoad(Platform platform) => Browse(platform.MainApi.Address, CreateRequests(platform));

    internal static async Task<Wrk> CreateVisitorLoadAsync(Platform platform)
    {
        var cookie = await CreateVisitorAsync(platform);
        return Browse(platform.MainApi.Address, CreateRequests(platform).ConvertAll(request => request with { Cookie = cookie }));
    }

    private static async Task<Measurement> CompareAsync(PlatformHost host, Func<Platform, Task<Wrk>> createLoad, int warmUps = 1)
    {
        var platform = await host.UseAsync(Kind(host.Options));
        using var http = new HttpClient { BaseAddress = platform.MainApi.Address };
        var samples = new PageSamples(
            await http.GetStringAsync("/products/500"),
            await http.GetStringAsync(GetListPath(1, 2)),
            platform.Products
        );
        await using var limit = await HttpLimitProcess.StartAsync(samples, platform.Scenario.MainDatabase);
        var measured = await new Comparison(host.Options, platform.NewMeter())
        {
            LimitMeter = limit.NewMeter(),
            WarmUps = warmUps,
        }.RunAsync((await createLoad(platform)).RunAsync, Browse(limit.Address, CreateRequests(platform)).RunAsync);
        return measured with
        {
            Notes = [$"the product page has {samples.Product.Length:N0} characters, and the list {samples.List.Length:N0}"],
        };
    }

    private static Wrk Browse(Uri address, List<WrkRequest> requests) =>
        new(address, requests) { Headers = HomePageWorkload.BrowserHeaders };

    private static List<WrkRequest> CreateRequests(Platform platform)
    {
        var random = new Random(Seed: 1);
        return
        [
            .. Enumerable
                .Range(0, Requests)
                .Select(number => new WrkRequest(GetPath(number)) { Language = Languages[random.Next(Languages.Length)] }),
        ];

        string GetPath(int number) =>
            number % 4 == 0
                ? GetListPath(random.Next(BulkRows.CountCategories(platform.Products)), random.Next(PagesOfCategory) + 1)
                : $"/products/{random.Next(platform.Products) + 1}";
    }

    private static string GetListPath(int category, int page) => $"/?category=Category%20{category}&page={page}";

    private static async Task<string> CreateVisitorAsync(Platform platform)
    {
        using var shop = VisitorLikes.CreateClient(platform);
        var cookie = "";
        for (var product = 1; product <= LikesOfVisitor; product++)
            cookie = await VisitorLikes.SendAsync(shop, new WrkRequest($"/products/{product}/like", "POST", Cookie: cookie));
        return cookie;
    }
}

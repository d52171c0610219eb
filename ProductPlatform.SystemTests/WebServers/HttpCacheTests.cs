using System.Diagnostics;
using System.Net;
using System.Text.RegularExpressions;
using Main.Api.Likes;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.WebServers;

/// <summary>Runs the caches of the manual in front of the shop.</summary>
public sealed partial class HttpCacheTests(MainApiFixture main) : IClassFixture<MainApiFixture>
{
    private readonly string _category = $"{Guid.NewGuid():N}";

    private string Page => $"/?category={_category}";

    [Fact]
    public async Task The_cache_alone_does_not_publish_the_routes_for_operators()
    {
        await using var nginx = await FrontServer.StartAsync(FrontServer.ShopCache, main.Http.BaseAddress);
        using var visitor = nginx.CreateVisitor();

        Assert.Equal(404, await visitor.StatusAsync("/health"));
        Assert.Equal(404, await visitor.StatusAsync("/metrics"));
        Assert.Equal(200, await visitor.StatusAsync("/alive"));
    }

    [Theory]
    [InlineData(FrontServer.BothHosts)]
    [InlineData(FrontServer.ShopCache)]
    public async Task Visitors_with_and_without_likes_share_one_response_a_second(string kind)
    {
        var product = await main.AddProductAsync(details: new() { Category = _category });
        await using var nginx = await FrontServer.StartAsync(kind, main.Http.BaseAddress);
        var visitors = Enumerable.Range(0, 20).Select(_ => nginx.CreateVisitor()).ToList();
        foreach (var visitor in visitors.Take(10))
        {
            using var like = await visitor.Http.PostAsync($"/products/{product}/like", null);
            await visitor.ReadAsync("/hearts");
        }

        var misses = 0;
        var clock = Stopwatch.StartNew();
        for (var view = 0; view < 200; view++)
        {
            using var page = await visitors[view % visitors.Count].GetAsync(Page);
            if (page.EnsureSuccessStatusCode().Headers.GetValues("X-Cache").Single() != "HIT")
                misses++;
        }

        visitors.ForEach(visitor => visitor.Dispose());
        Assert.InRange(misses, 1, 1 + clock.Elapsed.TotalSeconds);
    }

    [Theory]
    [InlineData(FrontServer.BothHosts)]
    [InlineData(FrontServer.ShopCache)]
    [InlineData(FrontServer.Varnish)]
    public async Task No_visitor_gets_the_hearts_the_cookie_or_the_language_of_another(string kind)
    {
        var products = await Task.WhenAll(
            Enumerable.Range(0, 6).Select(_ => main.AddProductAsync(details: new() { Category = _category }))
        );
        await using var app = main.Start(main.Admin, ("PageCache:Megabytes", "1"), FrontServer.Known);
        await using var cache = await FrontServer.StartAsync(kind, app.ClientOptions.BaseAddress);

        await Task.WhenAll(products.Select((product, index) => VisitAsync(product, index % 2 == 0 ? "de" : "fr")));

        async Task VisitAsync(int product, string language)
        {
            using var visitor = cache.CreateVisitor();
            visitor.Http.DefaultRequestHeaders.Add("Accept-Language", language);
            for (var round = 0; round < 5; round++)
            {
                Assert.Empty(await ReadHeartsAsync(visitor, language));
                using var like = await visitor.Http.PostAsync($"/products/{product}/like", null);
                Assert.Equal([$"{product}"], await ReadHeartsAsync(visitor, language));
                Assert.Equal([product], (await visitor.Http.GetFromJsonAsync<CachedHearts>("/hearts"))!.Products);
                Assert.Empty(await ReadHeartsAsync(visitor, language));
                Assert.Equal([$"{product}"], await ReadHeartsAsync(visitor, language, "/likes"));
                using var unlike = await visitor.Http.PostAsync($"/products/{product}/unlike", null);
            }
        }
    }

    [Theory]
    [InlineData(FrontServer.BothHosts)]
    [InlineData(FrontServer.ShopCache)]
    public async Task Each_client_gets_its_format_of_an_error_and_304_for_an_unchanged_list(string kind)
    {
        await using var nginx = await FrontServer.StartAsync(kind, main.Http.BaseAddress);
        using var program = nginx.CreateVisitor();
        using var browser = nginx.CreateVisitor();
        browser.Http.DefaultRequestHeaders.Add("Accept", "text/html,*/*;q=0.8");

        using var problem = await program.GetAsync($"/products/{int.MaxValue}");
        using var page = await browser.GetAsync($"/products/{int.MaxValue}");
        using var list = await program.GetAsync("/flask/api/products");
        program.Http.DefaultRequestHeaders.IfNoneMatch.Add(list.Headers.ETag!);

        Assert.Equal("application/problem+json", problem.Content.Headers.ContentType?.MediaType);
        Assert.Equal("text/html", page.Content.Headers.ContentType?.MediaType);
        Assert.Equal((int)HttpStatusCode.NotModified, await program.StatusAsync("/flask/api/products"));
    }

    private async Task<IEnumerable<string>> ReadHeartsAsync(Visitor visitor, string language, string? path = null)
    {
        using var response = await visitor.GetAsync(path ?? Page);
        var page = await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync();
        Assert.False(response.Headers.Contains("Set-Cookie"));
        Assert.Contains($"<html lang=\"{language}\"", page, StringComparison.Ordinal);
        return UnlikeAddress().Matches(page).Select(match => match.Groups[1].Value);
    }

    [GeneratedRegex(@"/products/(\d+)/unlike")]
    private static partial Regex UnlikeAddress();
}

using System.Net.Http.Json;
using System.Text.RegularExpressions;
using Main.Api.Storefront.Visitors;
using ProductPlatform.Hosting;
using ProductPlatform.Testing;

namespace ProductPlatform.Tests.MainApi;

/// <summary>Runs nginx with the configuration of the manual in front of the shop.</summary>
[Collection(MainApiTests.Name)]
public sealed partial class HttpCacheTests(MainApiFixture main)
{
    private readonly string _category = $"{Guid.NewGuid():N}";
    private readonly int _port = LoopbackPort.Find();

    private string Page => $"/?category={_category}";

    [Fact]
    [Trait("Category", "Long")]
    public async Task Of_the_views_of_visitors_with_and_without_likes_99_percent_stay_in_the_cache()
    {
        var product = await main.AddProductAsync(details: new() { Category = _category });
        await using var nginx = await StartAsync(main.Http.BaseAddress!);
        var visitors = Enumerable.Range(0, 100).Select(_ => CreateVisitor()).ToList();
        foreach (var visitor in visitors.Take(50))
        {
            using var like = await visitor.PostAsync($"/products/{product}/like", null);
            await visitor.GetStringAsync("/hearts");
        }

        var misses = 0;
        const int views = 3000;
        await Parallel.ForAsync(
            0,
            views,
            new ParallelOptions { MaxDegreeOfParallelism = 16 },
            async (view, token) =>
            {
                using var page = await visitors[view % visitors.Count].GetAsync(Page, token);
                if (page.EnsureSuccessStatusCode().Headers.GetValues("X-Cache").Single() is not ("HIT" or "UPDATING"))
                    Interlocked.Increment(ref misses);
            }
        );

        visitors.ForEach(visitor => visitor.Dispose());
        Assert.InRange(misses, 1, views / 100);
    }

    [Fact]
    public async Task No_visitor_gets_the_hearts_the_cookie_or_the_language_of_another()
    {
        var products = await Task.WhenAll(
            Enumerable.Range(0, 6).Select(_ => main.AddProductAsync(details: new() { Category = _category }))
        );
        await using var app = main.Start(main.Admin, ("PageCache:Megabytes", "1"));
        await using var nginx = await StartAsync(app.ClientOptions.BaseAddress);

        await Task.WhenAll(products.Select((product, index) => VisitAsync(product, index % 2 == 0 ? "de" : "fr")));

        async Task VisitAsync(int product, string language)
        {
            using var visitor = CreateVisitor();
            visitor.DefaultRequestHeaders.Add("Accept-Language", language);
            for (var round = 0; round < 5; round++)
            {
                Assert.Empty(await ReadHeartsAsync(visitor, language));
                using var like = await visitor.PostAsync($"/products/{product}/like", null);
                Assert.Equal([$"{product}"], await ReadHeartsAsync(visitor, language));
                Assert.Equal([product], (await visitor.GetFromJsonAsync<HeartCopy>("/hearts"))!.Products);
                Assert.Empty(await ReadHeartsAsync(visitor, language));
                Assert.Equal([$"{product}"], await ReadHeartsAsync(visitor, language, "/likes"));
                using var unlike = await visitor.PostAsync($"/products/{product}/unlike", null);
            }
        }
    }

    private async Task<IEnumerable<string>> ReadHeartsAsync(HttpClient visitor, string language, string? path = null)
    {
        using var response = await visitor.GetAsync(path ?? Page);
        var page = await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync();
        Assert.False(response.Headers.Contains("Set-Cookie"));
        Assert.Contains($"<html lang=\"{language}\"", page, StringComparison.Ordinal);
        return UnlikeAddress().Matches(page).Select(match => match.Groups[1].Value);
    }

    private HttpClient CreateVisitor() => new() { BaseAddress = new Uri($"http://127.0.0.1:{_port}") };

    private async Task<Nginx> StartAsync(Uri shop)
    {
        var nginx = new Nginx();
        var configuration = await File.ReadAllTextAsync(Path.Combine(Repository.Root, "deploy", "nginx", "shop-cache.conf"));
        nginx.Run(
            configuration
                .Replace("127.0.0.1:5000", shop.Authority, StringComparison.Ordinal)
                .Replace("listen 80", $"listen 127.0.0.1:{_port}", StringComparison.Ordinal)
                .Replace("/var/cache", nginx.Directory, StringComparison.Ordinal)
        );
        // nginx writes this file after it has opened its ports.
        await Eventually.IsTrueAsync(() => Task.FromResult(File.Exists(Path.Combine(nginx.Directory, "nginx.pid"))), "nginx listens");
        return nginx;
    }

    [GeneratedRegex(@"/products/(\d+)/unlike")]
    private static partial Regex UnlikeAddress();
}

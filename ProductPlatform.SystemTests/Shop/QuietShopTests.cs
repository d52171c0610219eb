using Main.Api.Catalogue.Memory;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Catalogue;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Shop;

/// <summary>Tests what a small shop does before and between its visitors.</summary>
[Trait("Category", "BothServers")]
public sealed class QuietShopTests(MainApiFixture main) : IClassFixture<MainApiFixture>
{
    [Fact]
    public async Task A_ready_replica_has_rendered_its_pages_and_reads_no_product_for_a_visitor()
    {
        var id = await main.AddProductAsync("Teapot", details: new() { Description = "Glazed" }, id: int.MaxValue);
        await using var app = main.Start(main.Admin, ("Catalogue:WarmUpLimit", "00:05:00"));
        using var http = app.NewClient();

        await http.GetStringAsync("/ready");

        Assert.Superset(new HashSet<string> { "/", $"/products/{id}", "/categories", "/likes" }, app.Pages.Paths);
        var columns = await app.Queries.RecordColumnsAsync(async () =>
        {
            foreach (var path in (string[])["/", $"/products/{id}", "/?q=glazed", "/storefront/v1/products?search=tea"])
                Assert.Contains("Teapot", await http.GetStringAsync(path), StringComparison.Ordinal);
        });
        Assert.DoesNotContain("title", columns, StringComparer.OrdinalIgnoreCase);

        columns = await app.Queries.RecordColumnsAsync(async () =>
            (await http.PostAsync($"/products/{id}/like", null)).EnsureSuccessStatusCode()
        );
        Assert.NotEmpty(columns);
        Assert.DoesNotContain("description", columns, StringComparer.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task Shared_pages_and_public_routes_need_no_query()
    {
        var id = await main.AddProductAsync("Teapot");
        await using var app = main.Start(main.Admin, ("PageCache:Megabytes", "1"));
        using var http = app.NewClient();
        string[] paths = ["/", "/?q=tea", $"/products/{id}", "/categories", "/storefront/v1/shop", $"/storefront/v1/products/{id}"];

        // A poll can run during any attempt, and a slow machine can delay one.
        await Eventually.GetAsync(() => app.Queries.RecordAsync(() => Task.WhenAll(paths.Select(RenderAsync))), queries => queries is []);

        // Each request has another host, so that the page cache doesn't answer it.
        async Task RenderAsync(string path)
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, path) { Headers = { Host = $"{Guid.NewGuid():N}.example" } };
            using var response = await http.SendAsync(request);
            response.EnsureSuccessStatusCode();
        }
    }

    [Fact]
    public async Task A_replica_that_cannot_read_the_catalogue_is_ready_after_the_limit()
    {
        await using var db = Scenario.OpenMain(main.Database + ";Pooling=false");
        await db.Database.OpenConnectionAsync();
        await db.Database.ExecuteSqlAsync($"LOCK TABLES product WRITE");
        await using var app = main.Start(main.Admin, ("Catalogue:WarmUpLimit", "00:00:01"));
        using var http = app.NewClient();

        Assert.Equal("""{"status":"ok"}""", await http.GetStringAsync("/ready"));

        Assert.Null(app.Services.GetRequiredService<LiveCatalogue>().Last);
    }

    [Fact]
    public async Task Changes_with_SQL_reach_pages_searches_and_lists()
    {
        var id = await main.AddProductAsync("Kettle");
        await main.SetIdentityAsync(ShopIdentity.Default);
        await using var app = main.Start(main.Admin, ("Cache:ReloadInterval", "00:00:01"));
        using var http = app.NewClient();
        string[] paths = [$"/products/{id}", "/?q=samovar", "/flask/api/products"];
        await Task.WhenAll(paths.Select(http.GetStringAsync));
        await using var db = Scenario.OpenMain(main.Database);

        await db.Database.ExecuteSqlAsync($"UPDATE product SET title = 'Brass samovar' WHERE id = {id}");
        foreach (var path in paths)
            await WaitForTextAsync(http, path, "Brass samovar");

        await db.Database.ExecuteSqlAsync($"UPDATE shop SET identity = JSON_SET(identity, '$.name', 'Corner shop')");
        await WaitForTextAsync(http, "/", "Corner shop");
    }

    private static Task<string> WaitForTextAsync(HttpClient http, string path, string text) =>
        Eventually.GetAsync(() => http.GetStringAsync(path), page => page.Contains(text, StringComparison.Ordinal));
}

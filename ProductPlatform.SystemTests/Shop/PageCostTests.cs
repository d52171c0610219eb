using System.Text.Json;
using System.Text.RegularExpressions;
using Main.Api.Catalogue.Memory;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Web.Versioned;

namespace ProductPlatform.SystemTests.Shop;

/// <summary>Tests that a page needs no queries or few, whatever a client sends.</summary>
[Trait("Category", "BothServers")]
public sealed partial class PageCostTests(PageCostTests.Catalogue catalogue) : IClassFixture<PageCostTests.Catalogue>
{
    private const int Products = 3000;
    private const int PageSize = 24;

    private MainApiFixture Main => catalogue.Main;

    [Fact]
    public async Task Many_cookies_need_one_query_and_the_one_with_likes_counts()
    {
        await using var app = Main.Start(Main.Admin);
        using var http = new HttpClient(new SocketsHttpHandler { UseCookies = false }) { BaseAddress = app.ClientOptions.BaseAddress };
        using var like = await http.PostAsync("/products/7/like", null);
        var token = like
            .Headers.GetValues("Set-Cookie")
            .Single(cookie => cookie.StartsWith("visitor", StringComparison.Ordinal))
            .Split('=', ';')[1];
        var invented = string.Join("; ", Enumerable.Range(1, 19).Select(number => $"visitor-shop-{number}=x{number}"));

        var (page, queries) = await OpenAsync(invented);
        Assert.DoesNotContain("aria-pressed=\"true\"", page, StringComparison.Ordinal);
        Assert.Equal(1, queries);

        (page, queries) = await OpenAsync($"{invented}; visitor-shop-20={token}");
        Assert.Contains("aria-pressed=\"true\"", page, StringComparison.Ordinal);
        Assert.Equal(2, queries);

        async Task<(string Page, int Queries)> OpenAsync(string cookies)
        {
            http.DefaultRequestHeaders.Remove("Cookie");
            http.DefaultRequestHeaders.Add("Cookie", cookies);
            var text = "";
            var recorded = await app.Queries.RecordAsync(async () => text = await http.GetStringAsync("/products/7"));
            return (text, recorded.Count(query => query.Contains("visitor_id", StringComparison.Ordinal)));
        }
    }

    [Theory]
    [InlineData(101, new[] { 99, 97, 95, 93 })]
    [InlineData(5, new[] { 3, 1, 2999, 2997 })]
    [InlineData(2500, new[] { 2499, 2498, 2497, 2496 })]
    [InlineData(2000, new[] { 1000, 3000 })]
    [InlineData(1002, new[] { 998, 996, 994, 992 })]
    public async Task A_product_page_shows_the_next_older_products_of_its_own_category(int id, int[] others) =>
        Assert.Equal(others, FindIds(Others(), await Main.Http.GetStringAsync($"/products/{id}")));

    [Fact]
    public async Task Texts_that_do_not_fit_into_the_memory_are_read_with_one_query()
    {
        await using var withMemory = Main.Start(Main.Admin);
        await using var withoutMemory = Main.Start(Main.Admin, ("Catalogue:Megabytes", "0"));
        string[] paths =
        [
            "/products/101",
            "/?category=Mugs&sort=price&page=50",
            "/?q=77",
            "/likes?products=5-9-7&sort=price",
            "/storefront/v1/products?sort=-price",
        ];
        foreach (var path in paths)
        {
            var (fromMemory, queriesWithMemory) = await OpenAsync(withMemory, path);
            var (fromDatabase, queriesWithoutMemory) = await OpenAsync(withoutMemory, path);

            Assert.Equal(fromMemory, fromDatabase);
            Assert.Equal((path, 0, 1), (path, queriesWithMemory, queriesWithoutMemory));
        }

        static async Task<(string Page, int Queries)> OpenAsync(MainApp app, string path)
        {
            using var http = app.NewClient();
            http.DefaultRequestHeaders.Host = "shop.example";
            var page = "";
            var queries = await app.Queries.RecordAsync(async () => page = await http.GetStringAsync(path));
            return (page, queries.Count(query => query.Contains("JSON_TABLE", StringComparison.Ordinal)));
        }
    }

    [Theory]
    [InlineData("price", """{"id":-2147483648,"likes":0,"price":-79228162514264337593543950335}""", 1)]
    [InlineData("-price", """{"id":2147483647,"likes":0,"price":79228162514264337593543950335}""", 1)]
    [InlineData("likes", """{"id":1,"likes":-2147483648,"price":null}""", 0)]
    public async Task A_cursor_with_extreme_numbers_leads_to_an_end_of_the_list(string sort, string position, int items)
    {
        var cursor = new Cursor<ProductPosition>(JsonSerializer.Deserialize<ProductPosition>(position, JsonSerializerOptions.Web)!);

        using var page = JsonDocument.Parse(await Main.Http.GetStringAsync($"/storefront/v1/products?limit=1&sort={sort}&after={cursor}"));

        Assert.Equal(items, page.RootElement.GetProperty("items").GetArrayLength());
    }

    [Theory]
    [InlineData("", "", 1)]
    [InlineData("", "", 60)]
    [InlineData("", "", 999_999)]
    [InlineData("", "Mugs", 50)]
    [InlineData("1", "", 2)]
    [InlineData("1", "", 40)]
    [InlineData("1", "Mugs", 1)]
    [InlineData("1", "M%C3%BCgs", 999_999)]
    [InlineData("77", "Mugs", 1)]
    public async Task Near_and_far_pages_have_the_same_order(string search, string category, int page)
    {
        var expected = Enumerable
            .Range(1, Products)
            .Where(id => $"{id}".Contains(search, StringComparison.Ordinal) && (category == "" || id % 2 == 1))
            .OrderBy(id => id % 10)
            .Chunk(PageSize)
            .ToList();

        var shown = await Main.Http.GetStringAsync($"/?q={search}&category={category}&sort=price&page={page}");

        Assert.Equal(expected[Math.Min(page, expected.Count) - 1], FindIds(Tiles(), shown));
        Assert.Contains(
            FormattableString.Invariant($">{expected.Sum(chunk => chunk.Length):N0} products"),
            shown,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_far_page_shows_a_change_at_once()
    {
        const string lastPage = "/?sort=price&page=999999";
        await Main.Http.GetStringAsync(lastPage);
        var id = await Main.AddProductAsync(details: new() { Price = 99 });
        try
        {
            Assert.Equal([id], FindIds(Tiles(), await Main.Http.GetStringAsync(lastPage)));
        }
        finally
        {
            await Main.WithDatabaseAsync(db => db.Products.Where(product => product.Id == id).ExecuteDeleteAsync());
        }
    }

    private static IEnumerable<int> FindIds(Regex links, string page) =>
        links.Matches(page).Select(link => int.Parse(link.Groups[1].Value, provider: null));

    [GeneratedRegex("<li id=\"p([0-9]+)\"")]
    private static partial Regex Tiles();

    [GeneratedRegex("<h3 dir=\"auto\"><a href=\"/products/([0-9]+)\"")]
    private static partial Regex Others();

    /// <summary>Odd IDs are mugs. Even ones are pâtes below 2,000 and have no category above, except for three pâtés.</summary>
    public sealed class Catalogue : IAsyncLifetime
    {
        public MainApiFixture Main { get; } = new();

        public async Task InitializeAsync()
        {
            await Main.InitializeAsync();
            await Main.WithDatabaseAsync(db =>
                db.Database.ExecuteSqlAsync(
                    $"""
                    INSERT INTO product (id, title, image, version, price, category)
                    WITH RECURSIVE hundred (n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM hundred WHERE n < 99)
                    SELECT id, id, '', 1, id % 10, IF(id % 2, 'Mugs', IF(id % 1000, IF(id < 2000, 'Pâtes', NULL), 'Pâtés'))
                    FROM (SELECT a.n * 100 + b.n + 1 AS id FROM hundred a, hundred b) ids WHERE id <= {Products}
                    """
                )
            );
        }

        public Task DisposeAsync() => Main.DisposeAsync();
    }
}

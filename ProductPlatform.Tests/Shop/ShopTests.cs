using System.Net;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Main.Data;
using Main.Data.Products;
using Microsoft.EntityFrameworkCore;

namespace ProductPlatform.Tests.Shop;

/// <summary>Tests the metadata of the shop's pages for search engines and link previews, and their database queries.</summary>
public sealed partial class ShopTests(MainApiFixture main) : IClassFixture<MainApiFixture>
{
    private static readonly XNamespace Schema = "http://www.sitemaps.org/schemas/sitemap/0.9";

    private string BaseUrl => main.Http.BaseAddress!.ToString().TrimEnd('/');

    [Fact]
    public async Task A_product_page_has_metadata_with_its_URL_title_and_picture()
    {
        var id = await main.AddProductAsync("Tea & \"coffee\"", "/pictures/mug.svg");
        var page = await main.Http.GetStringAsync($"/products/{id}");

        Assert.Equal($"{BaseUrl}/products/{id}", Canonical(page));
        Assert.Equal($"{BaseUrl}/products/{id}", Property(page, "og:url"));
        Assert.Equal($"{BaseUrl}/shop/preview.png", Property(page, "og:image"));
        Assert.Equal("Tea & \"coffee\"", Property(page, "og:title"));
    }

    [Fact]
    public async Task The_link_preview_of_an_uploaded_picture_is_its_JPEG_file()
    {
        var name = Guid.NewGuid().ToString("N");
        var id = await main.AddProductAsync(image: $"https://earlier.example/pictures/{name}.webp");

        Assert.Equal($"{BaseUrl}/pictures/{name}-preview.jpg", Property(await main.Http.GetStringAsync($"/products/{id}"), "og:image"));
    }

    [Theory]
    [InlineData("/products/")]
    [InlineData("/likes?products=")]
    public async Task A_link_preview_has_a_large_picture_with_its_size(string path)
    {
        var name = Guid.NewGuid().ToString("N");
        using var photo = NetVips.Image.Black(600, 400);
        Directory.CreateDirectory(main.Pictures);
        await File.WriteAllBytesAsync(
            Path.Combine(main.Pictures, $"{name}-preview.jpg"),
            photo.JpegsaveBuffer(keep: NetVips.Enums.ForeignKeep.None)
        );
        var id = await main.AddProductAsync("Black vase", $"/pictures/{name}.webp");

        var page = await TestEnvironment.Eventually.GetAsync(
            () => main.Http.GetStringAsync(path + id),
            text => Property(text, "og:image:width") != ""
        );

        Assert.Equal(("600", "400"), (Property(page, "og:image:width"), Property(page, "og:image:height")));
        Assert.Equal(BaseUrl + path + id, Property(page, "og:url"));
        Assert.Contains("Black vase", Property(page, "og:description"), StringComparison.Ordinal);
        Assert.Contains("name=\"twitter:card\" content=\"summary_large_image\"", page, StringComparison.Ordinal);
        Assert.Equal(path == "/products/", !string.IsNullOrEmpty(Canonical(page)));
    }

    [Theory]
    [InlineData("/", "/")]
    [InlineData("/?page=1&utm_source=x", "/")]
    [InlineData("/?sort=likes", "/")]
    [InlineData("/?sort=unknown", "/")]
    [InlineData("/?q=x", null)]
    public async Task A_list_has_a_canonical_URL_and_searches_are_not_indexed(string path, string? expected)
    {
        var page = await main.Http.GetStringAsync(path);

        Assert.Equal(expected is null ? null : BaseUrl + expected, Canonical(page));
        Assert.Equal(expected is null, page.Contains("""<meta name="robots" content="noindex" />""", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("ab{0}s", true)]
    [InlineData("ab{0}x", true)]
    [InlineData("ba{0}", true)]
    [InlineData("ab{0}xy", true)]
    [InlineData("ab{0}xyz", false)]
    public async Task A_search_with_few_typing_errors_finds_similar_products(string search, bool isFound)
    {
        var word = string.Concat(Guid.NewGuid().ToString("N").Select(digit => (char)('g' + digit % 16)))[..12];
        var id = await main.AddProductAsync($"Red ab{word}");

        var page = await main.Http.GetStringAsync($"/?q=red+{search.Replace("{0}", word, StringComparison.Ordinal)}");

        Assert.Equal(isFound, page.Contains($"/products/{id}\"", StringComparison.Ordinal));
        Assert.Equal(isFound, page.Contains("These products are similar", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_product_page_shows_other_products()
    {
        var ids = new List<int>();
        for (var number = 0; number < 3; number++)
            ids.Add(await main.AddProductAsync($"Other {number}"));

        var page = await main.Http.GetStringAsync($"/products/{ids[1]}");

        Assert.Contains("More products", page, StringComparison.Ordinal);
        Assert.InRange(Regex.Count(page, "<h3 "), 2, 4);
    }

    [Theory]
    [InlineData("chair\u3000red", true)]
    [InlineData("\"red chair\"", true)]
    [InlineData("“chair red”", false)]
    [InlineData("MULLER", true)]
    [InlineData("chair Mu\u0308ller", true)]
    public async Task A_search_finds_words_and_phrases(string search, bool isFound)
    {
        var word = Guid.NewGuid().ToString("N");
        var id = await main.AddProductAsync($"{word} red chair Müller");

        var page = await main.Http.GetStringAsync($"/?q={Uri.EscapeDataString($"{word} {search}")}");

        Assert.Equal(isFound, page.Contains($"/products/{id}", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_search_that_is_too_long_is_refused()
    {
        var answer = await Answer.GetAsync(main.Http, "GET", $"/?q={new string('a', 1001)}", headers: ("Accept", "text/html"));

        Assert.Equal(414, answer.Status);
        Assert.Contains("Use fewer words.", answer.Body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_address_of_the_shop_alone_changes_URLs_but_not_the_cookies_of_visitors()
    {
        var id = await main.AddProductAsync();
        await main.AddProductAsync();
        await using var app = main.Start(main.Admin, ("Storefront:Address", "https://shop.example"));
        using var http = app.NewClient();
        http.DefaultRequestHeaders.Add("Origin", http.BaseAddress!.GetLeftPart(UriPartial.Authority));

        using var like = await http.PostAsync($"/products/{id}/like", null);
        using var list = await http.GetAsync("/flask/api/products?limit=1");

        Assert.Contains(like.Headers.GetValues("Set-Cookie"), cookie => cookie.StartsWith("visitor-shop", StringComparison.Ordinal));
        Assert.StartsWith("<https://shop.example/flask/", list.Headers.GetValues("Link").Single(), StringComparison.Ordinal);
        Assert.Equal("https://shop.example/", Canonical(await http.GetStringAsync("/")));
    }

    [Theory]
    [InlineData("https://admin.shop.example", "https://shop.example/")]
    [InlineData("https://shop.example", null)]
    [InlineData("https://shop.example", "http://localhost:5000")]
    [InlineData("https://shop.example", "https://www.example/shop")]
    public async Task URLs_contain_the_public_address_of_the_shop(string proxy, string? storefront)
    {
        (string, string)[] shopAddress = storefront is null ? [] : [("Storefront:Address", storefront)];
        await using var app = main.Start(main.Admin, [("Proxy:PublicAddress", proxy), .. shopAddress]);
        using var http = app.NewClient();

        Assert.Equal("https://shop.example/", Canonical(await http.GetStringAsync("/")));
        Assert.EndsWith(
            "\nSitemap: https://shop.example/sitemap.xml\n",
            await http.GetStringAsync("/robots.txt"),
            StringComparison.Ordinal
        );
        using var named = await http.GetAsync("/sitemap.xml");
        using var unnamed = await main.Http.GetAsync("/sitemap.xml");
        Assert.Equal(
            ("public, max-age=3600", "no-cache"),
            (named.Headers.CacheControl!.ToString(), unnamed.Headers.CacheControl!.ToString())
        );
    }

    [Fact]
    public async Task The_sitemap_contains_all_products_that_are_not_deleted()
    {
        var id = await main.AddProductAsync();
        var deleted = await main.AddProductAsync(deletedAt: DateTime.UnixEpoch);
        var files = await LocationsAsync("/sitemap.xml");
        var file = $"{BaseUrl}/sitemap-{((id - 1) / 50_000) + 1}.xml";
        Assert.Contains(file, files);

        var products = await LocationsAsync(file);
        Assert.Contains($"{BaseUrl}/products/{id}", products);
        Assert.Equal(products, await LocationsAsync(file.Replace("sitemap-", "sitemap/", StringComparison.Ordinal)));
        foreach (var other in files)
            Assert.DoesNotContain($"{BaseUrl}/products/{deleted}", await LocationsAsync(other));
    }

    [Fact]
    public async Task The_sitemap_contains_the_home_page_and_the_categories()
    {
        await main.AddProductAsync(details: new() { Category = "Maps & globes" });

        Assert.Contains($"{BaseUrl}/sitemap-pages.xml", await LocationsAsync("/sitemap.xml"));
        var pages = await LocationsAsync("/sitemap-pages.xml");
        Assert.Contains($"{BaseUrl}/", pages);
        Assert.Contains($"{BaseUrl}/?category=Maps%20%26%20globes", pages);
    }

    [Theory]
    [InlineData("/sitemap-0.xml")]
    [InlineData("/sitemap/0.xml")]
    [InlineData("/sitemap/2147483647.xml")]
    [InlineData("/sitemap/x.xml")]
    [InlineData("/products/2147483647")]
    [InlineData("/products/0")]
    [InlineData("/products/x")]
    public async Task Missing_pages_return_404(string path) =>
        Assert.Equal(404, (await Answer.GetAsync(main.Http, "GET", path, headers: ("Accept", "text/html"))).Status);

    [Fact]
    public async Task A_deleted_product_has_no_page()
    {
        var answer = await Answer.GetAsync(
            main.Http,
            "GET",
            $"/products/{await main.AddProductAsync(deletedAt: DateTime.UnixEpoch)}",
            headers: ("Accept", "text/html")
        );

        Assert.Equal(404, answer.Status);
        Assert.Contains("the product is no longer available", answer.Body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task HEAD_for_the_files_for_search_engines_has_no_body()
    {
        foreach (var path in (string[])["/robots.txt", "/sitemap.xml"])
        {
            var answer = await Answer.GetAsync(main.Http, "HEAD", path);
            Assert.Equal((200, ""), (answer.Status, answer.Body));
        }
    }

    [Fact]
    public async Task Pages_of_products_use_the_primary_key()
    {
        await main.AddProductAsync();

        Assert.StartsWith("PRIMARY: ", await ExplainAsync(db => db.ProductsAfter(700_000).Take(100)), StringComparison.Ordinal);
    }

    private Task<string> ExplainAsync<T>(Func<MainDbContext, IQueryable<T>> query) =>
        main.WithDatabaseAsync(async db =>
        {
            await using var command = query(db).CreateDbCommand();
            command.CommandText = "EXPLAIN FORMAT=TRADITIONAL " + command.CommandText;
            await db.Database.OpenConnectionAsync();
            await using var rows = await command.ExecuteReaderAsync();
            Assert.True(await rows.ReadAsync());
            return $"{rows["key"]}: {rows["Extra"]}";
        });

    private async Task<List<string>> LocationsAsync(string address) =>
        [.. XDocument.Parse(await main.Http.GetStringAsync(address)).Descendants(Schema + "loc").Select(location => location.Value)];

    private static string? Canonical(string page) =>
        CanonicalLink().Match(page) is { Success: true } link ? WebUtility.HtmlDecode(link.Groups[1].Value) : null;

    private static string Property(string page, string name) =>
        WebUtility.HtmlDecode(Regex.Match(page, $"property=\"{name}\" content=\"([^\"]*)\"").Groups[1].Value);

    [GeneratedRegex("<link rel=\"canonical\" href=\"([^\"]*)\"")]
    private static partial Regex CanonicalLink();
}

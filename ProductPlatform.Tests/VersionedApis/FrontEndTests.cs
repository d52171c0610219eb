using System.Text.Json;
using System.Text.Json.Nodes;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using CsCheck;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Catalogue;
using ProductPlatform.Fixtures.Typing;

namespace ProductPlatform.Tests.VersionedApis;

/// <summary>Tests that <c>/storefront/v1</c> has what the shop's pages show.</summary>
public sealed class FrontEndTests : IAsyncLifetime
{
    private const string Api = "/storefront/v1";
    private const string Upload = "0123456789abcdef0123456789abcdef";

    private readonly MainApiFixture _main = new();

    public Task InitializeAsync() => _main.InitializeAsync();

    public Task DisposeAsync() => _main.DisposeAsync();

    [Theory]
    [InlineData("mailto:kai@ton.example", null)]
    [InlineData("https://pay.example/{sku}", "Bestellen")]
    public async Task The_button_is_that_of_the_page_in_the_language_of_the_shop(string defaultLink, string? text)
    {
        await _main.SetIdentityAsync(ShopIdentity.Default with { DefaultLink = defaultLink, LinkText = text, Language = "de" });
        await _main.AddProductAsync("Mug & jug", details: new() { Sku = "M/1" });
        await _main.AddProductAsync("Without a SKU");
        await _main.AddProductAsync("Own link", details: new() { Link = "https://shop.example/own" });
        await _main.AddProductAsync("Sold", details: new() { Link = "tel:+442079460000" }, display: new() { SoldOut = true });

        var products = (await _main.Http.ExpectAsync(200, "GET", $"{Api}/products", null, ("Accept-Language", "fr")))["items"]!.AsArray();

        Assert.Equal(4, products.Count);
        foreach (var product in products)
        {
            var link = (await OpenAsync($"/products/{product!["id"]}")).QuerySelector(".offer a");
            Assert.Equal(
                (link?.GetAttribute("href"), link?.TextContent),
                ((string?)product["button"]?["url"], (string?)product["button"]?["text"])
            );
        }
    }

    [Fact]
    public async Task The_pictures_have_the_addresses_of_the_page()
    {
        var id = await _main.AddProductAsync(
            image: $"https://former.example{PictureName.Path}/{PictureName.LargeFile(Upload)}",
            display: new() { Gallery = new(["javascript:alert(1)", "https://cdn.example/b.jpg"]) }
        );

        var pictures = (await GetAsync($"/products/{id}"))["pictures"]!.AsArray();

        var page = await OpenAsync($"/products/{id}");
        Assert.Equal(2, pictures.Count);
        Assert.Equal(ReadSources(".slides img"), pictures.Select(picture => (string?)picture!["large"]));
        Assert.Equal(ReadSources(".thumbnails img"), pictures.Select(picture => (string?)picture!["small"]));
        Assert.StartsWith(
            $" {pictures[0]!["medium"]} ",
            page.QuerySelector(".slides img")!.GetAttribute("srcset")!.Split(',')[1],
            StringComparison.Ordinal
        );

        IEnumerable<string?> ReadSources(string selector) => page.QuerySelectorAll(selector).Select(image => image.GetAttribute("src"));
    }

    [Fact]
    public async Task The_shop_has_each_setting_that_no_other_route_applies()
    {
        string[] appliedElsewhere = ["linkText", "defaultLink", "categoryOrder", "attributes", "pageOrder", "wholePhotos", "countsVisits"];
        await _main.AddProductAsync(details: new() { Category = "Mugs" });
        await _main.SetIdentityAsync(
            new("Ton", "EUR")
            {
                Tagline = "Thrown by hand",
                Logo = new(Upload, 200, 100),
                Accent = "#9a3412",
                FooterLinks = [new("Write to us", "mailto:kai@ton.example")],
                OpeningPicture = ShopPicture.Sample,
                OpeningText = "Welcome.",
                WholePhotos = true,
                SinglePieces = true,
            }
        );
        var expected = $$"""
            {
              "name": "Ton", "currency": "EUR", "categories": ["Mugs"], "productsPerCategory": { "Mugs": 1 },
              "priceNote": null, "language": null, "country": null, "announcement": null, "timeZone": null,
              "tagline": "Thrown by hand", "accent": "#9a3412", "hidesName": false,
              "logo": { "url": "{{PictureName.Path}}/{{PictureName.LargeFile(Upload)}}", "width": 200, "height": 100 },
              "footerLinks": [{ "url": "mailto:kai@ton.example", "text": "Write to us" }], "contact": "mailto:kai@ton.example",
              "openingPicture": { "url": "/pictures/shelf.svg", "width": 1200, "height": 540 }, "openingText": "Welcome.",
              "tileShape": "whole", "singlePieces": true, "alwaysLight": false, "serifHeadings": false
            }
            """;

        var shop = (await GetAsync("/shop")).AsObject();

        Assert.True(JsonNode.DeepEquals(JsonNode.Parse(expected), shop), shop.ToJsonString(JsonSerializerOptions.Web));
        Assert.All(ShopRules.All.Select(rule => rule.Name).Except(appliedElsewhere), name => Assert.True(shop.ContainsKey(name), name));
    }

    [Fact]
    public async Task A_search_finds_typing_errors_and_descriptions_and_counts_the_similar_products()
    {
        await _main.AddProductAsync("Teapot", id: 1);
        await _main.AddProductAsync("Cup", details: new() { Description = "Goes with the teapot." }, id: 2);
        await _main.AddProductAsync("Teaspot", id: 3);

        Assert.Contains("Teapot", await _main.Http.ListTitlesAsync($"{Api}/products?search=tepot"));
        Assert.Equal(["Cup", "Teapot", "Teaspot"], await _main.Http.ListTitlesAsync($"{Api}/products?search=teapot&limit=1"));
        Assert.Equal(["Teapot", "Cup", "Teaspot"], await _main.Http.ListTitlesAsync($"{Api}/products?search=teapot&limit=1&sort=best"));
        Assert.Equal(1, (int)(await GetAsync("/products?search=teapot"))["similar"]!);
        Assert.Equal(0, (int)(await GetAsync("/products?search=teapot&limit=2"))["similar"]!);
    }

    [Fact]
    public async Task Any_search_lists_the_products_of_the_page_in_its_order_with_any_size_of_pages()
    {
        string[] words = ["teapot", "teapots", "candle", "candlestick", "table", "adjustable"];
        foreach (var (index, word) in words.SelectMany(word => Enumerable.Repeat(word, 3)).Index())
        {
            await _main.AddProductAsync(
                $"{word} {index}",
                details: new()
                {
                    Category = words[index % 2 * 4],
                    Description = words[index % 5],
                    Price = index % 7,
                },
                display: new() { SoldOut = index % 4 == 0, Featured = index % 5 == 0 ? index % 3 + 1 : null },
                id: index + 1
            );
        }

        await _main.WithDatabaseAsync(async db =>
        {
            foreach (var product in await db.Products.AsTracking().ToListAsync())
                product.PublishedAt = DateTime.UnixEpoch.AddDays(product.Id % 7);
            await db.SaveChangesAsync();
        });
        var typed = Gen.Select(Gen.OneOf<string>(words), Gen.Int[0, 12], (word, lost) => lost < word.Length ? word.Remove(lost, 1) : word);
        var requests = Gen.Select(
            typed.Array[0, 2],
            Gen.OneOf<string>("", "&category=table", "&available=true"),
            Gen.OneOf<string>("best", "price"),
            Gen.Int[1, 9]
        );

        foreach (var (search, filter, sort, limit) in requests.Draw(60))
        {
            var text = string.Join('+', search);
            var page = await OpenAsync($"/?q={text}{filter}&sort={sort}");
            var shown = page.QuerySelectorAll(".products h2").Select(title => title.TextContent).ToList();

            Assert.Equal(shown, await _main.Http.ListTitlesAsync($"{Api}/products?search={text}{filter}&sort={sort}&limit={limit}"));
            Assert.Equal(shown.Count, (int)(await GetAsync($"/filters?search={text}{filter}"))["products"]!);
        }
    }

    private Task<JsonNode> GetAsync(string path) => _main.Http.ExpectAsync(200, "GET", Api + path);

    private async Task<IDocument> OpenAsync(string path) =>
        await new HtmlParser().ParseDocumentAsync(await _main.Http.GetStringAsync(path));
}

using System.Buffers.Text;
using System.Text;
using System.Text.Json.Nodes;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Tests.Shop;

/// <summary>Tests how visitors see products that are reduced, reserved or sold.</summary>
public sealed class SinglePieceTests : IAsyncLifetime
{
    private static readonly string[] PublicPages = ["/", "/?q=lamp", "/products/1", "/likes?products=1", "/embed"];

    private readonly MainApiFixture _main = new();

    public Task InitializeAsync() => _main.InitializeAsync();

    public Task DisposeAsync() => _main.DisposeAsync();

    [Theory]
    [InlineData(987, "Current price: $765 Former price: $987")]
    [InlineData(500, "$765")]
    public async Task The_former_price_is_shown_everywhere_while_it_is_higher(int former, string text)
    {
        await _main.AddProductAsync("Lamp", details: new() { Price = 765, FormerPrice = former }, id: 1);

        foreach (var path in PublicPages)
            Assert.Equal(text, (await ReadAsync(path)).QuerySelector(".price")!.TextContent);
        var offer = JsonNode.Parse((await ReadAsync("/products/1")).QuerySelector("[type='application/ld+json']")!.TextContent)!["offers"]!;
        Assert.Equal(former > 765 ? "987.00" : null, (string?)offer["priceSpecification"]?["price"]);
        Assert.Equal(former > 765, (await _main.Http.GetStringAsync("/feed.xml")).Contains("Former price:", StringComparison.Ordinal));
        Assert.Equal($"{former}.00", (string?)(await _main.Http.ExpectAsync(200, "GET", "/storefront/v1/products/1"))["formerPrice"]);
    }

    [Theory]
    [InlineData(false, "Sold out")]
    [InlineData(true, "Sold")]
    public async Task A_sold_single_piece_has_no_price_on_any_page(bool areSingle, string label)
    {
        await _main.SetIdentityAsync(ShopIdentity.Default with { SinglePieces = areSingle });
        await _main.AddProductAsync(
            "Lamp",
            details: new() { Price = 765, FormerPrice = 987 },
            display: new() { SoldOut = true, Reserved = true },
            id: 1
        );

        foreach (var path in PublicPages)
            Assert.Equal(label, Assert.Single((await ReadAsync(path)).QuerySelectorAll(".sold-out, .reserved")).TextContent);
        foreach (var path in PublicPages.Append("/feed.xml"))
        {
            var page = await _main.Http.GetStringAsync(path);
            Assert.All(["$765", "$987"], price => Assert.Equal(!areSingle, page.Contains(price, StringComparison.Ordinal)));
        }
    }

    [Theory]
    [InlineData(false, "price", "a b c")]
    [InlineData(true, "price", "b c a")]
    [InlineData(true, "-price", "c b a")]
    [InlineData(true, "newest", "c b a")]
    public async Task Sold_single_pieces_come_last_and_reserved_ones_keep_their_place(bool areSingle, string sort, string order)
    {
        await _main.SetIdentityAsync(ShopIdentity.Default with { SinglePieces = areSingle });
        await _main.AddProductAsync("b", details: new() { Price = 2 }, display: new() { Reserved = true }, id: 1);
        await _main.AddProductAsync("c", details: new() { Price = 3 }, id: 2);
        await _main.AddProductAsync("a", details: new() { Price = 1 }, display: new() { SoldOut = true }, id: 3);

        Assert.Equal(
            order,
            string.Join(' ', (await ReadAsync($"/?sort={sort}")).QuerySelectorAll(".products h2").Select(title => title.TextContent))
        );
    }

    [Theory]
    [InlineData("price", "b c d a")]
    [InlineData("-price", "c b d a")]
    [InlineData("newest", "d c b a")]
    public async Task The_public_API_reveals_no_price_of_a_sold_piece(string sort, string order)
    {
        await _main.SetIdentityAsync(ShopIdentity.Default with { SinglePieces = true });
        await _main.AddProductAsync("a", details: new() { Price = 1.75m, FormerPrice = 9.75m }, display: new() { SoldOut = true }, id: 1);
        await _main.AddProductAsync("b", details: new() { Price = 2 }, id: 2);
        await _main.AddProductAsync("c", details: new() { Price = 3 }, id: 3);
        await _main.AddProductAsync("d", details: new() { Price = 2.75m }, display: new() { SoldOut = true }, id: 4);

        Assert.Equal(order.Split(' '), await _main.Http.ListTitlesAsync($"/storefront/v1/products?sort={sort}&limit=1"));
        foreach (var path in (string[])[$"?sort={sort}", "/1"])
            Assert.DoesNotContain(".75\"", await _main.Http.GetStringAsync($"/storefront/v1/products{path}"), StringComparison.Ordinal);
        var cursor = (await _main.Http.ExpectAsync(200, "GET", "/storefront/v1/products?limit=1"))["next"];
        Assert.DoesNotContain("2.75", Encoding.UTF8.GetString(Base64Url.DecodeFromChars($"{cursor}")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_reserved_product_keeps_its_price_and_its_button()
    {
        await _main.AddProductAsync(
            "Lamp",
            details: new() { Price = 5, Link = "https://shop.example/" },
            display: new() { Reserved = true },
            id: 1
        );

        Assert.Equal(
            ["$5", "Reserved", "Buy"],
            (await ReadAsync("/products/1")).QuerySelectorAll(".price, .reserved, .buy").Select(part => part.TextContent)
        );
    }

    [Theory]
    [InlineData("it", "it", null)]
    [InlineData("fi", "en", "fi")]
    public async Task The_language_of_the_shop_sets_the_formats_also_without_translations(string own, string buttons, string? texts)
    {
        await _main.SetIdentityAsync(new("Shop", "EUR") { Language = own });
        await _main.AddProductAsync("Lamp", details: new() { Price = 12.5m }, id: 1);

        var page = await ReadAsync("/products/1");

        Assert.Equal((buttons, texts), (page.DocumentElement.GetAttribute("lang"), page.QuerySelector("h1")!.GetAttribute("lang")));
        Assert.Matches(@"^12,50\s€$", page.QuerySelector(".price")!.TextContent);
    }

    [Fact]
    public async Task The_language_and_the_country_of_the_shop_sort_its_categories_and_complete_its_phone_number()
    {
        string[] sorted = ["Bord", "Zink", "Åror", "Äpplen", "Örhängen"];
        foreach (var category in sorted.Reverse())
            await _main.AddProductAsync(details: new() { Category = category });
        await _main.SetIdentityAsync(
            new("Shop", "SEK")
            {
                Language = "sv",
                Country = "SE",
                OpeningText = "Ring 08-465 004 00.",
            }
        );

        var home = await ReadAsync("/");

        Assert.Equal(sorted, home.QuerySelectorAll(".categories a").Skip(1).Select(link => link.TextContent));
        Assert.Equal(sorted, (await ReadAsync("/categories")).QuerySelectorAll(".directory strong").Select(name => name.TextContent));
        Assert.StartsWith("tel:+46", home.QuerySelector(".opening a")?.GetAttribute("href"), StringComparison.Ordinal);
    }

    private async Task<IDocument> ReadAsync(string path) =>
        await new HtmlParser().ParseDocumentAsync(await _main.Http.GetStringAsync(path));
}

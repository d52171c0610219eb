using System.Text.Json;
using Microsoft.Playwright;
using ProductPlatform.Catalogue;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Shop.Browser;

/// <summary>Tests the shop with an identity, and products with and without details.</summary>
public sealed class StorefrontDetailsTests(StorefrontFixture storefront) : IClassFixture<StorefrontFixture>, IAsyncLifetime
{
    private const string Markup = "</script></title><i>\"&amp;{0}";

    private static readonly ShopIdentity Shop = new("Oak", "EUR") { Tagline = "Things that last", LinkText = "Ask us" };

    public Task InitializeAsync() => storefront.SetIdentityAsync(Shop);

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task A_visitor_browses_a_category_by_price_likes_and_finds_the_link()
    {
        var details = new ProductDetails { Category = "Cups & mugs/jugs", Link = "https://shop.example/?a=1&b=2" };
        await storefront.AddAsync("Unpriced", details: details);
        await storefront.AddAsync("Dear", details: details with { Price = 1234.5m, Sku = "CM/77" });
        await storefront.AddAsync("Cheap", details: details with { Price = 9 });
        await storefront.AddAsync("Other");
        await using var tab = await storefront.OpenAsync(new TabOptions { Script = false, Width = 390 });
        var titles = tab.Page.Locator(".products h2");

        await tab.GoAsync("/");
        await tab.Link("Cups & mugs/jugs").ClickAsync();
        await tab.Page.ClickAsync(".sort summary");
        await tab.Link("Lowest price").ClickAsync();
        await Expect(titles).ToHaveTextAsync(["Cheap", "Dear", "Unpriced"]);
        await tab.Page.ClickAsync(".sort summary");
        await tab.Link("Highest price").ClickAsync();
        await tab.Button("Like Dear").ClickAsync();
        await Expect(tab.Page.Locator(".count:visible")).ToHaveTextAsync(["1 like"]);
        await Expect(titles).ToHaveTextAsync(["Dear", "Cheap", "Unpriced"]);

        await tab.GoAsync("/?q=jugs+cm/77");
        await Expect(titles).ToHaveTextAsync(["Dear"]);
        await tab.Link("Dear").ClickAsync();
        await Expect(tab.Page.Locator(".about .price")).ToHaveTextAsync("€1,234.50");
        await Expect(tab.Link("Ask us")).ToHaveAttributeAsync("href", details.Link);
        Assert.Equal(["Cheap", "Unpriced"], (await tab.Page.Locator(".products h3").AllInnerTextsAsync()).Order());
    }

    [Fact]
    public async Task Texts_of_staff_stay_text_also_for_search_engines()
    {
        await storefront.SetIdentityAsync(new(Markup, "EUR") { LinkText = Markup, FooterLinks = [new(Markup, $"mailto:{Markup}")] });
        var id = await storefront.AddAsync(Markup, details: CreateDetails(Markup) with { Description = $"{Markup}\n\nSecond" });
        await using var tab = await storefront.OpenAsync(new TabOptions { Language = "de-DE" });
        await tab.GoAsync($"/products/{id}");

        await Expect(tab.Page).ToHaveTitleAsync($"{Markup} · {Markup}");
        await Expect(tab.Page.Locator("i")).ToHaveCountAsync(0);
        await Expect(tab.Page.Locator("meta[name=description]")).ToHaveAttributeAsync("content", $"{Markup} Second");
        await Expect(tab.Page.Locator(".about .price")).ToHaveTextAsync("19,90 €");
        var schema = JsonElement.Parse((await Schema(tab).TextContentAsync())!);
        Assert.Equal(Markup, schema.GetProperty("sku").GetString());
        Assert.Equal("19.90", schema.GetProperty("offers").GetProperty("price").GetString());
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task Pages_without_details_use_the_identity()
    {
        var id = await storefront.AddAsync("Plain", ProductContent.NoPicture);
        await using var tab = await storefront.OpenAsync();

        await tab.GoAsync($"/products/{id}");
        await Expect(Schema(tab)).ToHaveCountAsync(0);
        await Expect(tab.Page.Locator(".product .picture.missing")).ToBeVisibleAsync();
        await tab.GoAsync("/");
        await Expect(tab.Page.Locator("meta[name=description]")).ToHaveAttributeAsync("content", "Things that last");
        var preview = await tab.Http.GetAsync((await tab.Page.GetAttributeAsync("[property='og:image']", "content"))!);
        Assert.Equal("image/png", preview.Headers["content-type"]);
        await tab.GoAsync("/nowhere");
        await Expect(tab.Page).ToHaveTitleAsync("Page not found · Oak");
    }

    [Fact]
    public async Task Share_copies_the_address_in_a_browser_without_a_dialog()
    {
        await using var tab = await storefront.OpenAsync();
        await tab.Page.Context.GrantPermissionsAsync(["clipboard-read", "clipboard-write"]);
        await tab.GoAsync($"/products/{await storefront.AddAsync("Shared")}");
        await tab.Page.EvaluateAsync("delete Navigator.prototype.share");

        await tab.Button("Share").ClickAsync();

        await Expect(tab.Page.Locator(".shared")).ToHaveTextAsync("Link copied.");
        Assert.Equal(tab.Page.Url, await tab.Page.EvaluateAsync<string>("navigator.clipboard.readText()"));
    }

    [Fact]
    public async Task Small_categories_are_on_their_own_page()
    {
        for (var letter = 'a'; letter <= 'm'; letter++)
            await storefront.AddAsync($"Zinc {letter}", details: new() { Category = $"Z{letter}" });
        await using var tab = await storefront.OpenAsync();

        await tab.GoAsync("/");
        await tab.Link("More categories").ClickAsync();
        await tab.Link("Zm 1 product").ClickAsync();

        await Expect(tab.Page.Locator(".products h2")).ToHaveTextAsync(["Zinc m"]);
    }

    [Theory]
    [InlineData(true, 390, "#000080")]
    [InlineData(false, 390, "#767676")]
    [InlineData(true, 1280, "#9a3412")]
    [InlineData(false, 1280, "#ffff00")]
    public async Task Pages_with_long_words_and_any_accent_are_accessible_and_fit(bool dark, int width, string accent)
    {
        var word = new string('W', 40);
        await storefront.SetIdentityAsync(
            new(word, "CHF")
            {
                Tagline = word,
                Accent = accent,
                LinkText = word,
                FooterLinks = [new(word, "tel:1")],
            }
        );
        await storefront.AddAsync(word, details: CreateDetails(word));
        var id = await storefront.AddAsync(word, details: CreateDetails(word) with { Price = Prices.Max });
        await using var tab = await storefront.OpenAsync(new TabOptions { Dark = dark, Width = width });

        foreach (var path in (string[])["/", $"/?category={word}", "/?category=none", "/categories", $"/products/{id}"])
        {
            await tab.GoAsync(path);
            await tab.AssertAccessibleAsync();
            await tab.AssertFitsAsync();
        }

        tab.AssertNoErrors();
    }

    private static ProductDetails CreateDetails(string text) =>
        new()
        {
            Description = text,
            Price = 19.9m,
            Link = "https://shop.example/",
            Sku = text,
            Category = text,
        };

    private static ILocator Schema(Tab tab) => tab.Page.Locator("script[type='application/ld+json']");
}

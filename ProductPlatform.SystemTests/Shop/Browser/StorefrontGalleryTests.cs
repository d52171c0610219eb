using System.Text.Json;
using Microsoft.Playwright;
using ProductPlatform.Catalogue;
using ProductPlatform.TestEnvironment;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Shop.Browser;

/// <summary>Tests the photos, the order and the labels that staff have arranged.</summary>
public sealed class StorefrontGalleryTests(StorefrontFixture storefront) : IClassFixture<StorefrontFixture>
{
    private const string LibraryRequests =
        "performance.getEntriesByType('resource').filter(file => file.name.includes('photoswipe')).length";

    private static readonly ProductDisplay Photos = new() { Gallery = new(["/pictures/lamp.svg", "/pictures/chair.svg"]) };

    [Fact]
    public async Task The_large_view_is_loaded_when_it_opens_and_returns_to_its_last_photo()
    {
        await using var tab = await storefront.OpenAsync();
        await tab.GoAsync($"/products/{await storefront.AddAsync("Jug", display: Photos)}");
        await tab.Link("Photo 2").ClickAsync();
        await Expect(tab.Link("Photo 2")).ToHaveAttributeAsync("aria-current", "true");
        Assert.Equal(0, await tab.Page.EvaluateAsync<int>(LibraryRequests));
        await tab.AssertAccessibleAsync();

        await tab.Link("Enlarge: Jug, photo 2 of 3").ClickAsync();
        await Expect(tab.Page.Locator(".pswp__counter")).ToHaveTextAsync("2 / 3");
        await Expect(tab.Page.Locator(".pswp img[src$='lamp.svg']")).ToBeInViewportAsync();
        await tab.AssertAccessibleAsync();
        await tab.Button("Next photo").ClickAsync();
        await Expect(tab.Page.Locator(".pswp__counter")).ToHaveTextAsync("3 / 3");
        await tab.Page.Keyboard.PressAsync("Escape");

        await Expect(tab.Link("Enlarge: Jug, photo 3 of 3")).ToBeFocusedAsync();
        await Expect(tab.Link("Photo 3")).ToHaveAttributeAsync("aria-current", "true");
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task Back_closes_the_large_view_and_a_closed_view_leaves_no_step_behind()
    {
        await using var tab = await storefront.OpenAsync(new TabOptions { Width = 390 });
        await tab.GoAsync("/likes");
        await tab.GoAsync($"/products/{await storefront.AddAsync("Jug", display: Photos)}");
        var (product, view) = (tab.Page.Url, tab.Page.Locator(".pswp--open"));

        await tab.Link("Enlarge: Jug, photo 1 of 3").ClickAsync();
        await Expect(view.Locator("img.pswp__img").First).ToHaveCSSAsync("background-color", "rgb(255, 255, 255)");
        await tab.Page.GoBackWhenLoadedAsync();
        await Expect(view).ToHaveCountAsync(0);
        Assert.Equal(product, tab.Page.Url);

        await tab.Page.GoForwardWhenLoadedAsync();
        await tab.Button("Close").ClickAsync();
        await Eventually.IsTrueAsync(() => tab.Page.EvaluateAsync<bool>("history.state === null"), "the view has left the history");
        await tab.Page.GoBackWhenLoadedAsync();
        await Expect(tab.Page).ToHaveURLAsync("/likes");
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task Without_scripts_a_thumbnail_shows_its_photo_which_links_its_file()
    {
        await using var tab = await storefront.OpenAsync(new TabOptions { Script = false });
        await tab.GoAsync($"/products/{await storefront.AddAsync("Jug", display: Photos)}");
        var last = tab.Link("Enlarge: Jug, photo 3 of 3");
        await Expect(last).Not.ToBeInViewportAsync();

        await tab.Link("Photo 3").ClickAsync();

        await Expect(last).ToBeInViewportAsync(new() { Ratio = 0.9f });
        await Expect(last).ToHaveAttributeAsync("href", "/pictures/chair.svg");
    }

    [Theory]
    [InlineData(false, "InStock")]
    [InlineData(true, "SoldOut")]
    public async Task A_product_that_is_sold_out_has_a_label_and_a_heart_but_no_button(bool isSoldOut, string availability)
    {
        var word = BrowserFixture.Word();
        var details = new ProductDetails
        {
            Price = 5,
            Sku = $"JUG {word}",
            Link = "mailto:shop@example.org",
        };
        await storefront.AddAsync(word, details: details, display: Photos with { SoldOut = isSoldOut });
        await using var tab = await storefront.OpenAsync();

        await tab.GoAsync($"/?q={word}");
        await Expect(tab.Page.GetByText("Sold out")).ToHaveCountAsync(isSoldOut ? 1 : 0);
        await tab.Link(word).ClickAsync();

        await Expect(tab.Page.Locator(".about").GetByRole(AriaRole.Button, new() { Name = $"Like {word}" })).ToBeVisibleAsync();
        await Expect(tab.Page.Locator(".about .sold-out")).ToHaveCountAsync(isSoldOut ? 1 : 0);
        await Expect(tab.Page.Locator(".buy[href^='mailto:shop@example.org?subject=']")).ToHaveCountAsync(isSoldOut ? 0 : 1);
        var schema = JsonElement.Parse((await tab.Page.TextContentAsync("script[type='application/ld+json']"))!);
        Assert.Equal($"https://schema.org/{availability}", schema.GetProperty("offers").GetProperty("availability").GetString());
        Assert.Equal($"JUG{word}", schema.GetProperty("sku").GetString());
        Assert.Equal(
            ["mug.svg", "lamp.svg", "chair.svg"],
            schema.GetProperty("image").EnumerateArray().Select(image => Path.GetFileName(image.GetString()))
        );
    }

    [Fact]
    public async Task A_phone_shows_the_featured_products_first_and_near_the_top()
    {
        await storefront.SetIdentityAsync(
            new("Clay", "EUR") { Tagline = "Pots and jugs, thrown by hand in Leeds", TileShape = "portrait" }
        );
        await storefront.AddAsync("Second", display: new() { Featured = 7 });
        await storefront.AddAsync("First", details: new() { Category = "Jugs" }, display: new() { Featured = 2 });
        await storefront.AddAsync("Other");
        await using var tab = await storefront.OpenAsync(new TabOptions { Width = 390 });
        await tab.GoAsync("/");

        Assert.Equal(["First", "Second"], (await tab.Page.Locator(".products h2").AllInnerTextsAsync()).Take(2));
        await Expect(tab.Page.Locator(".sort summary")).ToHaveTextAsync("Sort: Featured");
        var tile = (await tab.Page.Locator(".products .picture").First.BoundingBoxAsync())!;
        Assert.InRange(tile.Y, 0, 260);
        Assert.Equal(0.8, tile.Width / tile.Height, precision: 2);

        await tab.Page.Keyboard.PressAsync("Tab");
        await tab.Page.Keyboard.PressAsync("Enter");
        await tab.Page.Keyboard.PressAsync("Tab");
        await Expect(tab.Link("First")).ToBeFocusedAsync();
    }

    [Fact]
    public async Task A_logo_can_replace_the_name()
    {
        await storefront.SetIdentityAsync(new("Clay", "EUR") { Logo = new(Guid.NewGuid().ToString("N"), 500, 100), HidesName = true });
        await using var tab = await storefront.OpenAsync();
        await tab.GoAsync("/likes");
        await storefront.SetIdentityAsync(ShopIdentity.Default);

        await Expect(tab.Link("Clay")).ToHaveTextAsync("");
    }
}

using Microsoft.Playwright;
using ProductPlatform.Catalogue;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Shop.Browser;

public sealed class ListAppearanceTests(StorefrontFixture storefront) : IClassFixture<StorefrontFixture>
{
    private static readonly ProductDetails Reduced = new() { Price = 1250, FormerPrice = 1490 };

    [Theory]
    [InlineData(390, true)]
    [InlineData(1280, false)]
    public async Task Whole_photos_and_labels_fit_into_the_list_and_the_snippet(int width, bool isDark)
    {
        await storefront.SetIdentityAsync(new("Patina", "CHF") { WholePhotos = true, SinglePieces = true });
        await storefront.AddAsync("Sideboard", details: Reduced, display: new() { Reserved = true });
        await storefront.AddAsync("Floor lamp", details: Reduced, display: new() { SoldOut = true });
        await using var tab = await storefront.OpenAsync(new TabOptions { Width = width, Dark = isDark });

        foreach (var path in (string[])["/", "/embed"])
        {
            await tab.GoAsync(path);
            await Expect(tab.Page.Locator(".picture img").First).ToHaveCSSAsync("object-fit", "contain");
            Assert.Equal(0, await tab.MeasureLayoutShiftAsync());
            await tab.AssertFitsAsync();
            await tab.AssertAccessibleAsync();
        }
    }

    [Fact]
    public async Task A_printed_list_is_a_price_list_that_says_if_it_is_a_part()
    {
        var word = BrowserFixture.Word();
        await storefront.SetIdentityAsync(new("Patina", "CHF") { FooterLinks = [new("Call", "tel:+41215550123")] });
        await storefront.AddAsync("Table");
        await storefront.AddAsync("Chair", details: Reduced with { Category = word });
        await using var tab = await storefront.OpenAsync();
        await tab.GoAsync($"/?category={word}");
        var head = tab.Page.Locator(".printed");
        await Expect(head).ToBeHiddenAsync();

        await tab.Page.EmulateMediaAsync(new() { Media = Media.Print });

        await Expect(tab.Link("Patina")).ToBeVisibleAsync();
        await Expect(head.GetByText("+41215550123")).ToBeVisibleAsync();
        await Expect(head).ToContainTextAsync("Only a part of the shop’s products: 1 of");
        Assert.InRange((await tab.Page.Locator(".products > li").BoundingBoxAsync())!.Height, 20, 45);
        await tab.AssertAccessibleAsync();
    }
}

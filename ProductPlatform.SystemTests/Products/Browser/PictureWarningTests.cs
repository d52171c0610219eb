using ProductPlatform.TestEnvironment;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Products.Browser;

/// <summary>Tests what the product's form says about a missing or unusable picture.</summary>
public sealed class PictureWarningTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    [Theory]
    [InlineData(390)]
    [InlineData(1280)]
    public async Task A_missing_picture_is_reported_at_the_photo_above_the_buttons(int width)
    {
        await using var tab = await dashboard.OpenAsync(new TabOptions { Width = width });
        await tab.GoAsync("/admin/products/add");
        await tab.Page.FillAsync("[name=title]", "A title");
        await tab.Button("Save").ClickAsync();
        await Expect(tab.Page.Locator(".photo.live #id_photos_status")).ToHaveTextAsync("Picture is missing.");
        await Expect(tab.Page.Locator("#id_photos")).ToBeFocusedAsync();
        await AssertMessageIsVisibleAsync(tab);

        // On a slow device, the browser focuses the field after the script has changed its layout.
        await tab.Page.EvaluateAsync("() => { const field = document.activeElement; field.blur(); scrollTo(0, 0); field.focus(); }");
        await AssertMessageIsVisibleAsync(tab);
    }

    [Theory]
    [InlineData("lamp.png", "The picture’s address does not begin with https:// or a slash.")]
    [InlineData("javascript:alert(1)", "The picture’s address does not begin with https:// or a slash.")]
    [InlineData("/pictures/nowhere.svg", "This picture does not load.")]
    public async Task An_unusable_picture_URL_causes_a_warning(string image, string warning)
    {
        var product = await dashboard.AddAsync(BrowserFixture.Word());
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/products/{product.Id}");
        await tab.Page.FillAsync("[name=image]", image);
        await tab.Page.FocusAsync("[name=title]");
        await Expect(tab.Page.Locator("[data-picture-warning]")).ToHaveTextAsync(warning);
        await tab.AssertAccessibleAsync();
    }

    private static Task AssertMessageIsVisibleAsync(Tab tab) =>
        Eventually.IsTrueAsync(
            () =>
                tab.Page.EvaluateAsync<bool>(
                    """
                    () => {
                        const [text, bar] = ['#id_photos_status', '.actions.bottom'].map(name => document.querySelector(name).getBoundingClientRect());
                        return text.top >= 0 && text.bottom <= bar.top;
                    }
                    """
                ),
            "the message is above the buttons"
        );
}

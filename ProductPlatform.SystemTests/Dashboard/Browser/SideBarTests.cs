using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Dashboard.Browser;

public sealed class SideBarTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_collapsed_sidebar_stays_collapsed_on_other_pages(bool script)
    {
        await using var tab = await dashboard.OpenAsync(new TabOptions { Script = script });
        await tab.GoAsync("/admin/products");
        var wide = (await tab.Page.Locator(".side").BoundingBoxAsync())!.Width;
        await tab.Button("Expand sidebar").ClickAsync();
        await Expect(tab.Page.Locator("html")).ToHaveAttributeAsync("data-side", "closed");
        await tab.GoAsync("/admin/likes");

        await Expect(tab.Page.Locator("html")).ToHaveAttributeAsync("data-side", "closed");
        await Expect(tab.Button("Expand sidebar")).ToHaveAttributeAsync("aria-expanded", "false");
        Assert.True((await tab.Page.Locator(".side").BoundingBoxAsync())!.Width < wide / 2);
        await Expect(tab.Page.Locator(".side .app").First).ToBeHiddenAsync();
        await Expect(tab.Page.Locator(".side").GetByRole(Microsoft.Playwright.AriaRole.Link, new() { Name = "Products" }))
            .ToBeVisibleAsync();
        if (script)
            await tab.AssertAccessibleAsync();

        await tab.Button("Expand sidebar").ClickAsync();
        await Expect(tab.Page.Locator(".side .app").First).ToBeVisibleAsync();
        Assert.Equal(wide, (await tab.Page.Locator(".side").BoundingBoxAsync())!.Width);
        tab.AssertNoErrors();
    }
}

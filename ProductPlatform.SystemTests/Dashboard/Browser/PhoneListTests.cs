using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Dashboard.Browser;

/// <summary>Tests lists on a phone.</summary>
public sealed class PhoneListTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_buttons_for_selected_products_appear_with_the_first_selection(bool script)
    {
        var word = BrowserFixture.Word();
        await dashboard.AddAsync(word);
        await using var tab = await dashboard.OpenAsync(new TabOptions { Script = script, Width = 390 });
        await tab.GoAsync("/admin/products?q=" + word);
        await Expect(tab.Button("Delete selected…")).ToBeHiddenAsync();

        await tab.Page.Locator("tbody .tick input").CheckAsync();
        Assert.InRange((await tab.Page.Locator(".selection").BoundingBoxAsync())!.Height, 30, 70);
        await Expect(tab.Button("Edit selected…")).ToBeVisibleAsync();
        await tab.Page.Locator(".selection summary").ClickAsync();
        await tab.Button("Delete selected…").ClickAsync();
        await Expect(tab.Page.Locator("#main")).ToContainTextAsync(word);
        await Expect(tab.Page.Locator("h1")).ToContainTextAsync("Delete");
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task The_choices_are_folded_until_the_user_asks_for_them()
    {
        await using var tab = await dashboard.OpenAsync(new TabOptions { Script = false, Width = 390 });
        await tab.GoAsync("/admin/products");
        await Expect(tab.Page.Locator("[name=state]")).ToBeHiddenAsync();

        await tab.Page.Locator(".filter-toggle").ClickAsync();

        await Expect(tab.Page.Locator("[name=state]")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task The_first_row_is_visible_without_scrolling_on_a_phone()
    {
        await dashboard.AddAsync(BrowserFixture.Word());
        await using var tab = await dashboard.OpenAsync(new TabOptions { Width = 390 });
        await tab.Page.SetViewportSizeAsync(390, 844);
        await tab.GoAsync("/admin/products");

        Assert.InRange((await tab.Page.Locator("tbody tr").First.BoundingBoxAsync())!.Y, 200, 844 / 2);
        await Expect(tab.Page.GetByRole(AriaRole.Link, new() { Name = "Add product" })).ToBeVisibleAsync();
        await tab.AssertAccessibleAsync();
    }
}

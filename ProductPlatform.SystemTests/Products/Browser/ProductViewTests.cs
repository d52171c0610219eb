using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Products.Browser;

/// <summary>Tests how the list of products reacts to filters, keys and its two views.</summary>
public sealed class ProductViewTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    private readonly string _word = BrowserFixture.Word();

    [Fact]
    public async Task Filters_are_applied_while_the_user_changes_them()
    {
        await dashboard.AddAsync($"{_word} lamp", likes: 5);
        await dashboard.AddAsync($"{_word} mug");
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/products");
        await tab.Page.Locator("main [type=search]").PressSequentiallyAsync(_word);
        await Expect(tab.Page.Locator("tbody .main")).ToHaveTextAsync([$"{_word} mug", $"{_word} lamp"]);
        await Expect(tab.Page.Locator("main [type=search]")).ToBeFocusedAsync();

        await tab.Page.GetByText("More filters").ClickAsync();
        await tab.Page.SelectOptionAsync("[name=likes]", "1-9");
        await Expect(tab.Page.Locator("tbody .main")).ToHaveTextAsync([$"{_word} lamp"]);
        await Expect(tab.Page.Locator("[name=likes] option:checked")).ToHaveTextAsync("1 to 9 likes (1)");
        Assert.EndsWith($"/admin/products?q={_word}&likes=1-9", tab.Page.Url, StringComparison.Ordinal);

        // The new rows can be selected, and the export has the new filter.
        await tab.Page.CheckAsync("[data-select-page]");
        await Expect(tab.Page.Locator("[data-selected]")).ToHaveTextAsync("1 selected");
        await tab.Page.Locator(".tools .menu > summary").ClickAsync();
        await Expect(tab.Link("This product as Excel")).ToHaveAttributeAsync("href", new System.Text.RegularExpressions.Regex(_word));
        await tab.AssertAccessibleAsync();
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task Rows_can_be_selected_and_opened_with_keys()
    {
        await dashboard.AddAsync($"{_word} b");
        await dashboard.AddAsync($"{_word} a");
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/products?q={_word}");
        foreach (var key in new[] { "j", "j", "x", "k", "j" })
            await tab.Page.Keyboard.PressAsync(key);
        await Expect(tab.Page.Locator("tr.selected .main")).ToHaveTextAsync([$"{_word} b"]);

        await tab.Page.Keyboard.PressAsync("a");
        await Expect(tab.Button("Edit selected…")).ToBeFocusedAsync();
        await tab.Page.Keyboard.PressAsync("/");
        await tab.Page.Keyboard.PressAsync("ArrowDown");
        await tab.Page.Keyboard.PressAsync("j");
        await tab.Page.Keyboard.PressAsync("Enter");
        await Expect(tab.Heading).ToHaveTextAsync($"{_word} b");
        tab.AssertNoErrors();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_gallery_shows_the_same_products_and_actions(bool script)
    {
        await dashboard.AddAsync($"{_word} b");
        await dashboard.AddAsync($"{_word} a");
        await using var tab = await dashboard.OpenAsync(new TabOptions { Script = script });
        await tab.GoAsync($"/admin/products?q={_word}&sort=title");
        await tab.Button("Grid").ClickAsync();
        await Expect(tab.Page.Locator(".gallery .main")).ToHaveTextAsync([$"{_word} a", $"{_word} b"]);
        await Expect(tab.Page.Locator("[name=sort] option:checked")).ToHaveTextAsync("By title");
        Assert.InRange((await tab.Page.Locator(".gallery .picture").First.BoundingBoxAsync())!.Width, 150, 300);
        if (script)
            await tab.AssertAccessibleAsync();

        await tab.Page.Locator(".gallery [name=id]").First.CheckAsync();
        await tab.Button("Hide in shop").ClickAsync();
        await Expect(tab.Message).ToContainTextAsync("1 product is now hidden in the shop.");
        await Expect(tab.Page.Locator(".gallery li", new() { HasText = "Hidden" })).ToContainTextAsync($"{_word} a");
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task A_message_does_not_move_the_list_and_can_be_closed()
    {
        var product = await dashboard.AddAsync(_word);
        await dashboard.AddAsync($"{_word} stays");
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/products?q={_word}");
        var row = tab.Page.Locator("tbody tr").First;
        var place = (await row.BoundingBoxAsync())!.Y;
        await tab.GoAsync($"/admin/products/{product.Id}?list=%3Fq%3D{_word}");
        await tab.Button("Delete").ClickAsync();
        await Expect(tab.Message).ToContainTextAsync("was deleted");
        Assert.Equal(place, (await row.BoundingBoxAsync())!.Y);

        await tab.Button("Close").ClickAsync();
        await Expect(tab.Message).ToHaveCountAsync(0);
        tab.AssertNoErrors();
    }
}

using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.Tests.Products.Browser;

/// <summary>Tests the product form while it is being edited.</summary>
public sealed class ProductEditingTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    [Fact]
    public async Task Ctrl_S_saves_the_form()
    {
        var product = await dashboard.AddAsync(BrowserFixture.Word());
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/products/{product.Id}");
        await tab.Page.FillAsync("[name=title]", product.Title + " Käsebrett, 30 × 20 cm");
        await tab.Page.Keyboard.PressAsync("Control+s");

        await Expect(tab.Message).ToHaveTextAsync($"The product {product.Title} Käsebrett, 30 × 20 cm was changed.");
        tab.AssertNoErrors();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_saved_product_can_be_undone_and_the_list_keeps_its_filter(bool script)
    {
        var product = await dashboard.AddAsync(BrowserFixture.Word());
        await using var tab = await dashboard.OpenAsync(new TabOptions { Script = script });
        await tab.GoAsync($"/admin/products?q={product.Title}");
        await tab.Page.Locator("td .main").ClickAsync();
        await tab.Page.FillAsync("[name=title]", product.Title + " saved");
        await tab.Button("Save").ClickAsync();
        await tab.Button("Undo").ClickAsync();

        await Expect(tab.Message).ToHaveTextAsync("Undone. 1 product restored.");
        await Expect(tab.Page.Locator("td .main")).ToHaveTextAsync(product.Title);
        Assert.EndsWith($"?q={product.Title}", tab.Page.Url, StringComparison.Ordinal);
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task A_picture_with_a_warning_can_be_saved()
    {
        var product = await dashboard.AddAsync(BrowserFixture.Word());
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/products/{product.Id}");
        await tab.Page.FillAsync("[name=image]", "javascript:alert(1)");
        await tab.Button("Save").ClickAsync();

        await Expect(tab.Message).ToHaveTextAsync($"The product {product.Title} was changed.");
    }

    [Fact]
    public async Task The_number_of_characters_is_shown_and_long_text_is_not_cut()
    {
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/products/add");
        await tab.Page.FillAsync("[name=title]", new string('t', 203));

        await Expect(tab.Page.Locator("#id_title_help")).ToHaveTextAsync("203 of 200 characters.");
        await Expect(tab.Page.Locator("#id_title_help .over")).ToBeVisibleAsync();
        await Expect(tab.Page.Locator("[name=title]")).ToHaveValueAsync(new string('t', 203));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Duplicating_a_product_copies_its_title_and_picture(bool script)
    {
        var product = await dashboard.AddAsync(BrowserFixture.Word());
        await using var tab = await dashboard.OpenAsync(new TabOptions { Script = script });
        await tab.GoAsync($"/admin/products/{product.Id}");
        await tab.Link("Duplicate").ClickAsync();
        await Expect(tab.Page.Locator("[name=title]")).ToHaveValueAsync(product.Title);
        await Expect(tab.Page.Locator("[name=image]")).ToHaveValueAsync(product.Image);
        await tab.Button("Save").ClickAsync();

        await Expect(tab.Message).ToHaveTextAsync($"The product {product.Title} was added.");
    }
}

using Admin.Data;
using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Catalogue;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.Tests.Products.Browser;

public sealed class AttributeTypingTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    private readonly string _word = BrowserFixture.Word();

    [Fact]
    public async Task The_form_suggests_further_values_and_its_draft_outlasts_a_rename()
    {
        var table = await AddAsync("table", "Teak", "Brass");
        await using var tab = await dashboard.OpenAsync(new TabOptions { Width = 390 });
        await tab.GoAsync($"/admin/products/{table.Id}");

        await tab.Field(_word).FillAsync("Teak; b");
        await Expect(tab.Page.Locator("#attribute-suggestions option")).ToHaveAttributeAsync("value", "Teak; Brass");
        await tab.Field(_word).FillAsync("Oak");
        await tab.Page.GetByText("Add an attribute").ClickAsync();
        await tab.Field("New attribute").First.FillAsync($"Size {_word}");
        await tab.Page.Keyboard.PressAsync("Tab");
        await tab.Page.Keyboard.TypeAsync("1,5 m");
        await Expect(tab.Page.Locator(".new-attribute:visible")).ToHaveCountAsync(2);
        await tab.AssertAccessibleAsync();
        await tab.AssertFitsAsync();

        await dashboard.ChangeAsync(table, table.Title, "colleague");
        await tab.GoAsync($"/admin/products/{table.Id}");
        await tab.Button("Save").ClickAsync();

        await Expect(tab.Message).ToContainTextAsync("was changed");
        Assert.Equal(ProductAttributes.Empty.With(_word, "Oak").With($"Size {_word}", "1,5 m"), await ReadAsync(table.Title));
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task Photos_get_known_and_new_attributes_and_the_list_is_narrowed_by_them()
    {
        await AddAsync("table", "Teak", "Brass");
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/products/photos");
        await Uploads.SendAsync(tab, "drop", Uploads.Photo($"{_word} bed.png", 0x3080C1));
        await tab.Field($"{_word} {_word} bed.png").Last.FillAsync("teak");
        await tab.Field("New attribute").FillAsync("Period");
        await tab.Page.Keyboard.PressAsync("Enter");
        await tab.Page.Keyboard.TypeAsync("1960s");
        await Expect(tab.Page.Locator("[data-photo-progress]")).ToContainTextAsync("1 of 1");
        await tab.AssertAccessibleAsync();

        await tab.Page.ReloadWhenLoadedAsync();
        await tab.Button("Publish").ClickAsync();
        await Expect(tab.Message).ToContainTextAsync("1 product was added.");
        Assert.Equal(ProductAttributes.Empty.With(_word, "Teak").With("Period", "1960s"), await ReadAsync($"{_word} bed"));

        await tab.Page.GetByText("More filters").ClickAsync();
        var brass = tab.Page.Locator($"[value='{_word}:Brass']");
        await brass.PressAsync("Space");
        await Expect(tab.Page.Locator("tbody .main")).ToHaveTextAsync([$"{_word} table"]);
        await Expect(brass).ToBeFocusedAsync();
        await tab.AssertAccessibleAsync();
        await tab.Link($"Remove the filter {_word}: Brass").ClickAsync();
        await Expect(tab.Page.Locator("tbody .main", new() { HasText = _word })).ToHaveCountAsync(2);
        tab.AssertNoErrors();
    }

    private Task<Product> AddAsync(string title, params string[] values)
    {
        var details = new ProductDetails { Attributes = ProductAttributes.Empty.With(_word, values) };
        var content = new ProductContent($"{_word} {title}", "/pictures/mug.svg") { Details = details };
        return dashboard.WithAsync((ProductStore store) => store.CreateAsync(content, 0, "seed", default));
    }

    private async Task<ProductAttributes> ReadAsync(string title) =>
        (await dashboard.WithAsync((AdminDbContext db) => db.Products.SingleAsync(product => product.Title == title)))
            .Content
            .Details
            .Attributes;
}

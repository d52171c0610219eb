using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.Tests.Spreadsheets.Browser;

public sealed class ImportPageTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    [Fact]
    public async Task The_preview_names_the_format_and_puts_changes_first()
    {
        var word = BrowserFixture.Word();
        await dashboard.AddAsync($"{word} Große Schüssel");
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/products/import");
        await tab.Page.FillAsync("textarea", $"Titel;Preis\n{word} Krug „Skåne“;30,50\n{word} Große Schüssel;1.040,00\n");
        await tab.Button("Preview").ClickAsync();

        await Expect(tab.Page.GetByLabel("Format of the file")).ToHaveValueAsync("plain");
        await Expect(tab.Page.Locator("select[name=column-title]")).ToBeHiddenAsync();
        await Expect(tab.Page.Locator("tbody tr").First).ToContainTextAsync($"{word} Große Schüssel");
        await tab.AssertAccessibleAsync();
        await tab.Button("Import 2 products").ClickAsync();
        await Expect(tab.Message).ToContainTextAsync("1 product added, 1 changed.");
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task The_preview_asks_before_it_imports_and_shows_each_guess_beside_a_result()
    {
        var word = BrowserFixture.Word();
        await using var tab = await dashboard.OpenAsync(new TabOptions { Width = 390 });
        await tab.GoAsync("/admin/products/import");
        await tab.Page.FillAsync("textarea", $"Title,Price,Discount,Stock\n{word} rug,200,20,1\n");
        await tab.Button("Preview").ClickAsync();
        await Expect(tab.Page.GetByLabel("Meaning of “Stock”").Locator(":checked")).ToHaveTextAsync("Number of pieces in stock");
        await Expect(tab.Button("Import 1 product")).ToHaveCountAsync(0);
        await tab.AssertAccessibleAsync();
        await tab.AssertFitsAsync();

        await tab.Button("Subtract a percentage").ClickAsync();

        await Expect(tab.Page.Locator(".example")).ToContainTextAsync("US$200 US$160 Available");
        await tab.Button("Import 1 product").ClickAsync();
        await Expect(tab.Page.Locator("tbody tr", new() { HasText = word })).ToContainTextAsync("$160");
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task Another_format_suggests_its_columns_and_is_shown_before_it_is_saved()
    {
        var word = BrowserFixture.Word();
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/products/import");
        await tab.Page.FillAsync("textarea", $"Title,Price,Handle\n{word} pan,30,oak{word}\n");
        await tab.Button("Preview").ClickAsync();
        await Expect(tab.Page.Locator("select[name=column-sku]")).ToBeVisibleAsync();

        await tab.Page.GetByLabel("Format of the file").SelectOptionAsync("shopify");
        await tab.Button("Import 1 product").ClickAsync();

        await Expect(tab.Page.GetByRole(AriaRole.Alert)).ToContainTextAsync("Check the new preview.");
        await Expect(tab.Page.Locator("tbody")).ToContainTextAsync($"SKU: oak{word}");
        await tab.Button("Import 1 product").ClickAsync();
        await Expect(tab.Message).ToContainTextAsync("1 product added.");
        tab.AssertNoErrors();
    }
}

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

        await Expect(tab.Page.GetByLabel("Format of the file").Locator(":checked")).ToHaveTextAsync("Plain table");
        await Expect(tab.Page.GetByLabel("Preis 30,50 · 1.040,00").Locator(":checked")).ToHaveTextAsync("Price");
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
        await Expect(tab.Page.GetByLabel("Stock 1").Locator(":checked")).ToHaveTextAsync("Number of pieces in stock");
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
    public async Task The_owner_answers_for_a_Polish_list_leaves_out_a_row_and_is_not_asked_again()
    {
        var word = BrowserFixture.Word();
        var list = $"Nazwa;Pokaż {word}\r\n{word} Łyżka;tak\r\n{word} Misa;nie\r\n{word} Świeca;tak\r\n";
        var file = new FilePayload
        {
            Name = "list.csv",
            MimeType = "text/csv",
            Buffer = Admin.Importing.Spreadsheets.TextEncodings.Find("windows-1250")!.GetBytes(list),
        };
        await dashboard.AddOwnAccountAsync();
        await using var tab = await dashboard.OpenAsync(new TabOptions { Width = 390 });
        await PreviewAsync();

        await tab.Page.Locator("[data-question] button", new() { HasText = "Central European (windows-1250)" }).ClickAsync();
        await tab.Button("“nie” means hidden").ClickAsync();
        await tab.Page.GetByLabel("Leave out line 4").CheckAsync();
        await tab.AssertAccessibleAsync();
        await tab.AssertFitsAsync();
        await tab.Button("Import 3 products").ClickAsync();

        await Expect(tab.Message).ToContainTextAsync("2 products added, 1 row skipped.");
        await PreviewAsync();
        await Expect(tab.Page.Locator(".remembered")).ToBeVisibleAsync();
        await Expect(tab.Page.Locator("#import .badge")).ToHaveTextAsync(["1 to add", "2 unchanged"]);
        await tab.Button("Forget my choices").ClickAsync();
        await Expect(tab.Page.Locator("[data-question]")).ToContainTextAsync("encoding");
        tab.AssertNoErrors();

        async Task PreviewAsync()
        {
            await tab.GoAsync("/admin/products/import");
            await tab.Page.SetInputFilesAsync("#id_file", file);
            await tab.Button("Preview").ClickAsync();
        }
    }

    [Fact]
    public async Task One_button_adds_the_attributes_of_a_Shopify_file_and_the_next_file_gets_them_too()
    {
        var word = BrowserFixture.Word();
        await dashboard.AddOwnAccountAsync();
        await using var tab = await dashboard.OpenAsync(new TabOptions { Width = 390 });
        await PreviewAsync("Oak");
        await Expect(tab.Page.Locator("tbody")).Not.ToContainTextAsync("Hansen");
        await tab.AssertAccessibleAsync();
        await tab.AssertFitsAsync();

        await tab.Button("Add as attributes").ClickAsync();

        await Expect(tab.Page.Locator("tbody")).ToContainTextAsync("Vendor: Hansen");
        await tab.Button("Import 1 product").ClickAsync();
        await Expect(tab.Message).ToContainTextAsync("1 product added.");
        await PreviewAsync("Teak");
        await Expect(tab.Page.Locator("tbody")).ToContainTextAsync("Teak");
        await Expect(tab.Page.Locator("tbody")).Not.ToContainTextAsync("Hansen");
        tab.AssertNoErrors();

        async Task PreviewAsync(string tag)
        {
            await tab.GoAsync("/admin/products/import");
            await tab.Page.FillAsync(
                "textarea",
                $"Handle,Title,Vendor,Tags,Variant Price\n{word},{word} desk,Hansen,\"1960s, {tag}\",800\n"
            );
            await tab.Button("Preview").ClickAsync();
        }
    }

    [Fact]
    public async Task Another_format_suggests_its_columns_and_is_shown_before_it_is_saved()
    {
        var word = BrowserFixture.Word();
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/products/import");
        await tab.Page.FillAsync("textarea", $"Title,Price,Handle\n{word} pan,30,oak{word}\n");
        await tab.Button("Preview").ClickAsync();
        await Expect(tab.Page.Locator("select[name=meaning-2] :checked")).ToHaveTextAsync("not used");

        await tab.Page.GetByLabel("Format of the file").SelectOptionAsync("shopify");
        await tab.Button("Import 1 product").ClickAsync();

        await Expect(tab.Page.GetByRole(AriaRole.Alert)).ToContainTextAsync("Check the new preview.");
        await Expect(tab.Page.Locator("tbody")).ToContainTextAsync($"SKU: oak{word}");
        await tab.Button("Import 1 product").ClickAsync();
        await Expect(tab.Message).ToContainTextAsync("1 product added.");
        tab.AssertNoErrors();
    }
}

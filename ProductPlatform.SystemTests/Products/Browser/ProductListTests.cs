using System.Text.Json;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Products.Browser;

public sealed class ProductListTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_search_finds_products_that_contain_all_words(bool script)
    {
        var word = BrowserFixture.Word();
        await dashboard.AddAsync($"Blue {word} mug");
        await dashboard.AddAsync($"Red {word} mug");
        await using var tab = await dashboard.OpenAsync(new TabOptions { Script = script });
        await tab.GoAsync("/admin/products");
        await tab.Page.FillAsync("[name=q]", $"mug {word} blue");
        if (!script)
            await tab.Button("Search").ClickAsync();

        await Expect(tab.Page.Locator("tbody .main")).ToHaveTextAsync([$"Blue {word} mug"]);
        await Expect(tab.Page.Locator(".total")).ToHaveTextAsync(new System.Text.RegularExpressions.Regex("^1 of \\d+ products$"));
        tab.AssertNoErrors();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_column_can_be_sorted_in_both_directions_and_the_order_is_in_the_URL(bool script)
    {
        var word = BrowserFixture.Word();
        await dashboard.AddAsync($"{word} a", likes: 5);
        await dashboard.AddAsync($"{word} b", likes: 50);
        await using var tab = await dashboard.OpenAsync(new TabOptions { Script = script });
        await tab.GoAsync($"/admin/products?q={word}");
        await tab.Link("Likes").ClickAsync();
        await Expect(tab.Page.Locator("tbody .main")).ToHaveTextAsync([$"{word} b", $"{word} a"]);
        await tab.Page.Locator("thead").GetByRole(AriaRole.Link, new LocatorGetByRoleOptions { Name = "Likes" }).ClickAsync();
        await Expect(tab.Page.Locator("tbody .main")).ToHaveTextAsync([$"{word} a", $"{word} b"]);
        await Expect(tab.Page.Locator("th.number")).ToHaveAttributeAsync("aria-sort", "ascending");

        await tab.Page.ReloadWhenLoadedAsync();
        await Expect(tab.Page.Locator("tbody .main")).ToHaveTextAsync([$"{word} a", $"{word} b"]);
    }

    [Fact]
    public async Task All_filtered_products_can_be_shown_on_one_page()
    {
        var word = BrowserFixture.Word();
        await ImportAsync(word, 120);
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/products?q={word}&page=2");
        await tab.Link("Show all").ClickAsync();
        await Expect(tab.Page.Locator("tbody tr")).ToHaveCountAsync(120);
        await tab.Link("Show in pages").ClickAsync();
        await Expect(tab.Page.Locator("tbody tr")).ToHaveCountAsync(100);
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task Products_can_be_filtered_by_likes()
    {
        var word = BrowserFixture.Word();
        await dashboard.AddAsync($"{word} none");
        await dashboard.AddAsync($"{word} some", likes: 9);
        await dashboard.AddAsync($"{word} many", likes: 100);
        await using var tab = await dashboard.OpenAsync();
        foreach (var (range, title) in new[] { ("0", "none"), ("1-9", "some"), ("100-", "many") })
        {
            await tab.GoAsync($"/admin/products?q={word}&likes={range}");
            await Expect(tab.Page.Locator("tbody .main")).ToHaveTextAsync([$"{word} {title}"]);
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task All_filtered_products_can_be_deleted_and_restored(bool script)
    {
        var word = BrowserFixture.Word();
        await ImportAsync(word, 103);
        await using var tab = await dashboard.OpenAsync(new TabOptions { Script = script });
        await tab.GoAsync($"/admin/products?q={word}");
        await Expect(tab.Page.Locator("tbody tr")).ToHaveCountAsync(100);
        await tab.Page.Locator("tbody [name=id]").First.CheckAsync();
        await tab.Page.CheckAsync("[name=everything]");
        await tab.Button("Delete selected…").ClickAsync();
        await Expect(tab.Heading).ToHaveTextAsync("Delete 103 products?");
        await Expect(tab.Button("Yes, delete all 103")).ToBeInViewportAsync();
        await Expect(tab.Page.Locator("main")).Not.ToContainTextAsync("0 likes");
        Assert.Equal(103, await dashboard.CountAsync(word));

        await tab.Button("Yes, delete all 103").ClickAsync();
        await Expect(tab.Message).ToContainTextAsync("103 products were deleted.");
        Assert.Equal(0, await dashboard.CountAsync(word));

        await tab.Button("Undo").ClickAsync();
        await Expect(tab.Message).ToHaveTextAsync("103 products were restored.");
        Assert.Equal(103, await dashboard.CountAsync(word));
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task The_selection_includes_other_pages_and_is_correct_after_going_back()
    {
        var word = BrowserFixture.Word();
        await ImportAsync(word, 120);
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/products?q={word}");
        await tab.Page.CheckAsync("[data-select-page]");
        await tab.Link("Next page").ClickAsync();
        await Expect(tab.Page.Locator("[data-selected]")).ToHaveTextAsync("100 selected");
        await tab.Page.Locator("tbody [name=id]").First.CheckAsync();
        await Expect(tab.Page.Locator("[data-selected]")).ToHaveTextAsync("101 selected");
        await tab.Button("Hide in shop").ClickAsync();
        await Expect(tab.Message).ToContainTextAsync("101 products are now hidden in the shop.");
        await Expect(tab.Page.Locator("[data-selected]")).ToBeHiddenAsync();

        await tab.GoAsync($"/admin/products?q={word}");
        await tab.Page.CheckAsync("[data-select-page]");
        await tab.Link("Next page").ClickAsync();
        await Expect(tab.Page.Locator("tbody tr")).ToHaveCountAsync(20);
        await tab.Page.GoBackWhenLoadedAsync();
        await Expect(tab.Page.Locator("[data-selected]")).ToHaveTextAsync("100 selected");
        await Expect(tab.Page.Locator("tr.selected")).ToHaveCountAsync(100);

        await tab.Page.CheckAsync("[name=everything]");
        await Expect(tab.Page.Locator("[data-selected]")).ToHaveTextAsync("All pages selected");
        await Expect(tab.Page.Locator("tr.selected")).ToHaveCountAsync(100);
        await tab.Page.Locator("tbody [name=id]").First.UncheckAsync();
        await Expect(tab.Page.Locator("[name=everything]")).Not.ToBeCheckedAsync();
        await Expect(tab.Page.Locator("[data-selected]")).ToHaveTextAsync("99 selected");
        tab.AssertNoErrors();
    }

    private Task<object?> ImportAsync(string word, int count) =>
        dashboard.WithAsync<Admin.Data.Products.ProductImporter, object?>(async importer =>
            await importer.ImportAsync(
                [
                    .. Enumerable
                        .Range(1, count)
                        .Select(number => new Catalogue.ImportedProduct(null, new($"{word} {number}", "/pictures/mug.svg"), 0)),
                ],
                "seed",
                CancellationToken.None
            )
        );

    [Fact]
    public async Task Ticks_stay_while_the_owner_searches_for_the_next_product()
    {
        string[] words = [BrowserFixture.Word(), BrowserFixture.Word()];
        var products = new[] { await dashboard.AddAsync($"{words[0]} desk"), await dashboard.AddAsync($"{words[1]} lamp") };
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/products?q={words[0]}+desk");
        await tab.Page.CheckAsync($"[name=id][value='{products[0].Id}']");

        await tab.Page.FillAsync(".filters [name=q]", $"{words[1]} lamp");
        await tab.Page.CheckAsync($"[name=id][value='{products[1].Id}']");
        await Expect(tab.Page.Locator("[data-selected]")).ToHaveTextAsync("2 selected");
        await tab.Button("Delete selected…").ClickAsync();

        await Expect(tab.Page.Locator(".items a")).ToHaveTextAsync(products.Select(product => product.Title));
    }

    [Fact]
    public async Task Only_selected_products_are_deleted()
    {
        var word = BrowserFixture.Word();
        await dashboard.AddAsync($"{word} stays");
        var goes = await dashboard.AddAsync($"{word} goes");
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/products?q={word}");
        await tab.Page.CheckAsync($"[name=id][value='{goes.Id}']");
        await Expect(tab.Page.Locator("[data-selected]")).ToHaveTextAsync("1 selected");
        await tab.Button("Delete selected…").ClickAsync();
        await tab.Button("Yes, delete it").ClickAsync();

        await Expect(tab.Message).ToContainTextAsync("1 product was deleted.");
        await Expect(tab.Page.Locator("tbody .main")).ToHaveTextAsync([$"{word} stays"]);
    }

    [Fact]
    public async Task Undoing_a_bulk_deletion_restores_only_its_products()
    {
        var word = BrowserFixture.Word();
        var before = await dashboard.AddAsync($"{word} deleted before");
        await dashboard.DeleteAsync(before);
        var (one, two) = (await dashboard.AddAsync($"{word} one", likes: 4), await dashboard.AddAsync($"{word} two"));
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/products?q={word}");
        await tab.Page.CheckAsync("[data-select-page]");
        await tab.Button("Delete selected…").ClickAsync();
        await tab.Button("Yes, delete all 2").ClickAsync();
        await tab.Button("Undo").ClickAsync();

        await Expect(tab.Message).ToHaveTextAsync("2 products were restored.");
        await Expect(tab.Page.Locator("main [type=search]")).ToHaveValueAsync(word);
        Assert.Null(await dashboard.FindAsync(before.Id));
        Assert.Equal((4UL, one.Version + 2), ((await dashboard.FindAsync(one.Id))!.Likes, (await dashboard.FindAsync(one.Id))!.Version));
        Assert.NotNull(await dashboard.FindAsync(two.Id));
        tab.AssertNoErrors();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_deleted_product_can_be_found_and_restored_in_the_list(bool script)
    {
        var word = BrowserFixture.Word();
        var product = await dashboard.AddAsync(word);
        await dashboard.DeleteAsync(product);
        await using var tab = await dashboard.OpenAsync(new TabOptions { Script = script });
        await tab.GoAsync($"/admin/products?state=deleted&q={word}");
        await tab.Button($"Restore {word}").ClickAsync();

        await Expect(tab.Message).ToHaveTextAsync($"The product {word} was restored.");
        Assert.NotNull(await dashboard.FindAsync(product.Id));
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task An_export_contains_the_filtered_products_and_no_formulas()
    {
        var word = BrowserFixture.Word();
        var formula = await dashboard.AddAsync($"=HYPERLINK(\"{word}\")");
        await dashboard.AddAsync("something else");
        await using var tab = await dashboard.OpenAsync();
        var csv = await (await tab.Http.GetAsync($"/admin/products/export?format=csv&columns=basic&q={word}")).TextAsync();
        var json = await (await tab.Http.GetAsync($"/admin/products/export?format=json&q={word}")).TextAsync();

        Assert.Equal($"\uFEFFid,title,image,likes\r\n{formula.Id},\"'=HYPERLINK(\"\"{word}\"\")\",/pictures/mug.svg,0\r\n", csv);
        Assert.Equal(formula.Title, Assert.Single(JsonElement.Parse(json).EnumerateArray()).GetProperty("title").GetString());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_import_shows_all_errors_before_it_starts(bool script)
    {
        var word = BrowserFixture.Word();
        var known = await dashboard.AddAsync($"{word} old");
        await using var tab = await dashboard.OpenAsync(new TabOptions { Script = script });
        await tab.GoAsync("/admin/products/import");
        await tab.Page.FillAsync(
            "textarea",
            $"id,title,image\n{known.Id},{word} new,/pictures/mug.svg\n,,/pictures/lamp.svg\n999999999,{word} lost,i\n"
        );
        await tab.Button("Preview").ClickAsync();
        await Expect(tab.Page.Locator("tr.wrong .errors"))
            .ToHaveTextAsync(["title is missing.", "id: There is no product 999999999. Leave the id empty to add one."]);
        Assert.Equal(1, await dashboard.CountAsync(word));

        await tab.Page.FillAsync(
            "textarea",
            $"id,title,image\n{known.Id},{word} new,/pictures/mug.svg\n,\"{word}, fresh\",/pictures/lamp.svg\n"
        );
        await tab.Button("Preview").ClickAsync();
        await tab.Button("Import 2 products").ClickAsync();
        await Expect(tab.Message).ToContainTextAsync("1 product added, 1 changed.");
        Assert.Equal($"{word} new", (await dashboard.FindAsync(known.Id))!.Title);
        Assert.Equal(2, await dashboard.CountAsync(word));
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task An_export_can_be_imported()
    {
        var word = BrowserFixture.Word();
        await dashboard.AddAsync($"=1+1 \"{word}\", 'x'\nsecond line");
        await using var tab = await dashboard.OpenAsync();
        var csv = await (await tab.Http.GetAsync($"/admin/products/export?format=csv&q={word}")).BodyAsync();
        await tab.GoAsync("/admin/products/import");
        await tab.Page.SetInputFilesAsync(
            "[name=file]",
            new FilePayload
            {
                Name = "products.csv",
                MimeType = "text/csv",
                Buffer = csv,
            }
        );
        await tab.Button("Preview").ClickAsync();

        await Expect(tab.Page.Locator(".bar .badge")).ToHaveTextAsync(["1 unchanged"]);
        await Expect(tab.Page.Locator(".bar")).ToContainTextAsync("Nothing would change.");
    }
}

using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Products.Browser;

/// <summary>Tests bulk changes by form and by file in the browser.</summary>
public sealed class BulkChangeTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    private readonly string _word = BrowserFixture.Word();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_bulk_change_is_previewed_applied_and_undone(bool script)
    {
        var lamp = await dashboard.AddAsync($"{_word} lamp");
        var mug = await dashboard.AddAsync($"{_word} mug");
        await using var tab = await dashboard.OpenAsync(new TabOptions { Script = script });
        await tab.GoAsync($"/admin/products?q={_word}");
        await tab.Page.CheckAsync($"[name=id][value='{lamp.Id}']");
        await tab.Button("Edit selected…").ClickAsync();
        await Expect(tab.Heading).ToHaveTextAsync("Change 1 product");
        await tab.Page.GetByText("More options").ClickAsync();
        await tab.Page.FillAsync("[name=prefix]", "Sale: ");
        await tab.Page.FillAsync("[name=image]", "/pictures/lamp.svg");
        await tab.Button("Preview").ClickAsync();
        await Expect(tab.Page.Locator("td ins")).ToHaveTextAsync([$"Sale: {_word} lamp", "/pictures/lamp.svg"]);
        if (script)
            await tab.AssertAccessibleAsync();
        Assert.Equal(lamp.Title, (await dashboard.FindAsync(lamp.Id))!.Title);

        await tab.Button("Change 1 product").ClickAsync();
        await Expect(tab.Message).ToContainTextAsync("1 product was changed.");
        Assert.Equal($"Sale: {_word} lamp", (await dashboard.FindAsync(lamp.Id))!.Title);
        Assert.Equal(mug.Title, (await dashboard.FindAsync(mug.Id))!.Title);

        await tab.Button("Undo").ClickAsync();
        await Expect(tab.Message).ToHaveTextAsync("Undone. 1 product restored.");
        Assert.Equal((lamp.Title, lamp.Image), ((await dashboard.FindAsync(lamp.Id))!.Title, (await dashboard.FindAsync(lamp.Id))!.Image));
        tab.AssertNoErrors();
    }

    [Theory]
    [InlineData(1280, 800, "Sale: ", "1 to change")]
    [InlineData(390, 844, "Sale: ", "1 to change")]
    [InlineData(390, 844, "", "Nothing would change.")]
    public async Task The_preview_is_visible_without_scrolling_and_Enter_shows_it(int width, int height, string prefix, string expected)
    {
        var lamp = await dashboard.AddAsync($"{_word} lamp");
        await using var tab = await dashboard.OpenAsync();
        await tab.Page.SetViewportSizeAsync(width, height);
        await tab.GoAsync($"/admin/products?q={_word}");
        await tab.Page.CheckAsync($"[name=id][value='{lamp.Id}']");
        await tab.Button("Edit selected…").ClickAsync();
        await tab.Page.GetByText("More options").ClickAsync();
        await tab.Page.FillAsync("[name=prefix]", prefix);
        await tab.Page.FillAsync("[name=find]", "nothing-has-this");
        for (var time = 0; time < 2; time++)
        {
            // The second preview has the same URL and layout as the first one.
            await tab.Page.EvaluateAsync("document.body.dataset.before = ''");
            await tab.Page.PressAsync("[name=find]", "Enter");
            await Expect(tab.Page.Locator("body[data-before]")).ToHaveCountAsync(0);
            await Expect(tab.Page.Locator("#preview-title")).ToBeInViewportAsync();
            await Expect(tab.Page.GetByText(expected)).ToBeInViewportAsync();
        }

        Assert.Equal(lamp.Title, (await dashboard.FindAsync(lamp.Id))!.Title);
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task Products_that_no_longer_match_the_filter_are_linked()
    {
        await dashboard.AddAsync($"{_word} lamp");
        await using var tab = await dashboard.OpenAsync(new TabOptions { Script = false });
        await tab.GoAsync($"/admin/products?q={_word}");
        await tab.Page.Locator("tbody [name=id]").CheckAsync();
        await tab.Button("Edit selected…").ClickAsync();
        await tab.Page.GetByText("More options").ClickAsync();
        await tab.Page.FillAsync("[name=find]", _word);
        await tab.Page.FillAsync("[name=replace]", "other");
        await tab.Button("Preview").ClickAsync();
        await tab.Button("Change 1 product").ClickAsync();
        await Expect(tab.Page.Locator(".empty")).ToContainTextAsync("Nothing found");
        await tab.Link("Show the changes").ClickAsync();

        await Expect(tab.Page.Locator("td ins")).ToHaveTextAsync("other lamp");
    }

    [Fact]
    public async Task A_bulk_change_is_one_entry_in_the_list_of_changes_and_can_be_undone_there()
    {
        var products = new[] { await dashboard.AddAsync($"{_word} lamp"), await dashboard.AddAsync($"{_word} mug") };
        await using var tab = await dashboard.OpenAsync(new TabOptions { Person = $"{_word}|*" });
        await tab.GoAsync($"/admin/products?q={_word}");
        await tab.Page.CheckAsync("[data-select-page]");
        await tab.Button("Edit selected…").ClickAsync();
        await tab.Page.GetByText("More options").ClickAsync();
        await tab.Page.FillAsync("[name=suffix]", " (new)");
        await tab.Button("Preview").ClickAsync();
        await tab.Button("Change 2 products").ClickAsync();
        await Expect(tab.Message).ToContainTextAsync("2 products were changed.");
        await tab.GoAsync($"/admin/changes?who={_word}&kind=Products");
        await Expect(tab.Page.Locator("tbody .badge")).ToHaveTextAsync(["Products changed"]);
        await tab.Link("2 products").ClickAsync();

        await Expect(tab.Page.Locator("td ins")).ToHaveTextAsync(products.Select(product => product.Title + " (new)"));
        await tab.AssertAccessibleAsync();
        await tab.Button("Undo the changes").ClickAsync();
        await Expect(tab.Message).ToHaveTextAsync("Undone. 2 products restored.");
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task Errors_of_an_import_link_to_numbered_lines()
    {
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/products/import");
        await tab.Page.FillAsync("textarea", "title,image\nlamp,i\n,mug\n");
        await Expect(tab.Page.Locator(".lines pre")).ToHaveTextAsync("1\n2\n3\n4");
        await tab.Button("Preview").ClickAsync();
        var wrong = tab.Page.Locator("tr.wrong").GetByRole(Microsoft.Playwright.AriaRole.Link);
        await Expect(wrong).ToBeVisibleAsync();
        // The link leads to the line only after the script has run.
        await Expect(tab.Page.Locator(".lines pre")).ToHaveTextAsync("1\n2\n3\n4");
        await wrong.ClickAsync();

        Assert.Equal(
            ",mug",
            await tab.Page.EvalOnSelectorAsync<string>("textarea", "text => text.value.slice(text.selectionStart, text.selectionEnd)")
        );
        await tab.AssertAccessibleAsync();
        tab.AssertNoErrors();
    }
}

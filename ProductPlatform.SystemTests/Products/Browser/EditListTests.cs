using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Products.Browser;

/// <summary>Tests editing products directly in the list.</summary>
public sealed class EditListTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    private readonly string _word = BrowserFixture.Word();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Rows_are_saved_as_one_change_and_can_be_undone(bool script)
    {
        var (lamp, mug, chair) = (await AddAsync("lamp"), await AddAsync("mug"), await AddAsync("chair"));
        await using var tab = await dashboard.OpenAsync(new TabOptions { Person = $"{_word}|*", Script = script });
        await tab.GoAsync($"/admin/products?q={_word}&sort=title");
        await tab.Page.Locator(".tools .menu > summary").ClickAsync();
        await tab.Link("Quick edit").ClickAsync();
        await Field(tab, "Title", lamp).FillAsync($"{_word} red lamp");
        await Field(tab, "Price", mug).FillAsync("$1,234");
        await Field(tab, "Category", mug).FillAsync(_word);
        await Field(tab, "Visible in the shop", mug).UncheckAsync();
        if (script)
            await tab.AssertAccessibleAsync();
        await tab.Button("Save changes").ClickAsync();

        await Expect(tab.Message).ToContainTextAsync("2 products were changed.");
        Assert.EndsWith($"/admin/products?q={_word}&sort=title", tab.Page.Url, StringComparison.Ordinal);
        Assert.Equal($"{_word} red lamp", (await dashboard.FindAsync(lamp))!.Title);
        var saved = (await dashboard.FindAsync(mug))!;
        Assert.Equal((1234m, _word, true, "/pictures/mug.svg"), (saved.Price, saved.Category, saved.IsHidden, saved.Image));
        Assert.Equal(1, (await dashboard.FindAsync(chair))!.Version);

        await tab.Button("Undo").ClickAsync();
        await Expect(tab.Message).ToHaveTextAsync("Undone. 2 products restored.");
        Assert.Equal($"{_word} lamp", (await dashboard.FindAsync(lamp))!.Title);
        await tab.GoAsync($"/admin/changes?who={_word}&kind=Products");
        await Expect(tab.Page.Locator("tbody .badge")).ToHaveTextAsync(["Products changed", "Products changed"]);
        tab.AssertNoErrors();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_row_with_a_conflict_shows_both_values_and_the_other_rows_are_saved(bool script)
    {
        var (lamp, mug) = (await AddAsync("lamp"), await AddAsync("mug"));
        await using var tab = await dashboard.OpenAsync(new TabOptions { Script = script });
        await tab.GoAsync($"/admin/products/edit?q={_word}");
        await Field(tab, "Title", lamp).FillAsync($"{_word} red lamp");
        await Field(tab, "Title", mug).FillAsync($"{_word} red mug");
        await dashboard.ChangeAsync((await dashboard.FindAsync(lamp))!, $"{_word} blue lamp", "theo");
        await tab.Button("Save changes").ClickAsync();

        await Expect(tab.Page.GetByText("1 product was changed.")).ToBeVisibleAsync();
        await Expect(tab.Page.Locator("tr.wrong .errors"))
            .ToHaveTextAsync($"As theo saved it: {_word} blue lamp. Save again to keep yours.");
        await Expect(Field(tab, "Title", lamp)).ToHaveValueAsync($"{_word} red lamp");
        Assert.Equal($"{_word} red mug", (await dashboard.FindAsync(mug))!.Title);
        Assert.Equal($"{_word} blue lamp", (await dashboard.FindAsync(lamp))!.Title);
        if (script)
            await tab.AssertAccessibleAsync();

        await tab.Button("Save changes").ClickAsync();
        await Expect(tab.Message).ToContainTextAsync("1 product was changed.");
        Assert.Equal($"{_word} red lamp", (await dashboard.FindAsync(lamp))!.Title);
    }

    [Fact]
    public async Task A_row_with_errors_shows_them_and_the_other_rows_are_saved()
    {
        var (lamp, mug, gone) = (await AddAsync("lamp"), await AddAsync("mug"), await AddAsync("chair"));
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/products/edit?q={_word}");
        await Field(tab, "Title", lamp).FillAsync("  ");
        await Field(tab, "Title", mug).FillAsync($"{_word} red mug");
        await Field(tab, "Title", gone).FillAsync($"{_word} stool");
        await dashboard.DeleteAsync((await dashboard.FindAsync(gone))!);
        await tab.Button("Save changes").ClickAsync();

        await Expect(tab.Page.Locator("tr.wrong")).ToHaveCountAsync(2);
        await Expect(tab.Page.Locator("tr.wrong .errors")).ToHaveTextAsync("Title is missing.");
        await Expect(tab.Page.Locator("tr.wrong td[colspan]"))
            .ToContainTextAsync($"This product was deleted meanwhile. You typed: {_word} stool");
        Assert.Equal($"{_word} lamp", (await dashboard.FindAsync(lamp))!.Title);
        Assert.Equal($"{_word} red mug", (await dashboard.FindAsync(mug))!.Title);
    }

    [Fact]
    public async Task Line_breaks_in_unedited_text_are_kept()
    {
        var lamp = await AddAsync("lamp\nof two lines");
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/products/edit?q={_word}");
        await Field(tab, "Price", lamp).FillAsync("12");
        await tab.Button("Save changes").ClickAsync();

        await Expect(tab.Message).ToContainTextAsync("1 product was changed.");
        var saved = (await dashboard.FindAsync(lamp))!;
        Assert.Equal(($"{_word} lamp\nof two lines", 12m), (saved.Title, saved.Price));
    }

    [Fact]
    public async Task A_change_of_an_unedited_row_by_another_user_is_no_conflict()
    {
        var lamp = await AddAsync("lamp");
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/products/edit?q={_word}");
        await dashboard.ChangeAsync((await dashboard.FindAsync(lamp))!, $"{_word} blue lamp", "theo");
        await tab.Button("Save changes").ClickAsync();

        await Expect(tab.Message).ToHaveTextAsync("Nothing was changed.");
        Assert.Equal($"{_word} blue lamp", (await dashboard.FindAsync(lamp))!.Title);
    }

    private async Task<int> AddAsync(string title) => (await dashboard.AddAsync($"{_word} {title}")).Id;

    private static ILocator Field(Tab tab, string name, int id) => tab.Page.GetByLabel($"{name} of product {id}", new() { Exact = true });
}

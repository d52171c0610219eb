using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Products.Browser;

/// <summary>Tests that a draft saves nothing that the owner has cancelled, undone or never typed.</summary>
public sealed class UnwantedChangeTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    private readonly string _word = BrowserFixture.Word();

    private string QuickEdit => $"/admin/products/edit?q={_word}";

    [Fact]
    public async Task A_cancelled_price_is_not_saved_with_the_next_row_even_if_another_tab_shows_it()
    {
        var (desk, stool) = (await AddAsync("desk"), await AddAsync("stool"));
        await using var tab = await dashboard.OpenAsync();
        var other = await tab.Page.Context.NewPageAsync();
        await other.GotoAsync(QuickEdit);
        await other.FillAsync($"[name=price-{desk}]", "1");
        await tab.GoAsync(QuickEdit);
        await tab.Link("Cancel").ClickAsync();
        await Expect(tab.Heading).ToHaveTextAsync("Products");
        await Expect(tab.Message).ToHaveTextAsync($"Your changes were discarded: {_word} desk (Price)");

        await tab.GoAsync(QuickEdit);
        await tab.Page.FillAsync($"[name=price-{stool}]", "55");
        await tab.Button("Save changes").ClickAsync();

        await Expect(tab.Message).ToContainTextAsync("1 product was changed.");
        Assert.Null((await dashboard.FindAsync(desk))!.Price);
    }

    [Fact]
    public async Task Undo_after_Cancel_restores_a_row_and_the_note_leads_to_it()
    {
        var desk = await AddAsync("desk");
        for (var number = 0; number < 12; number++)
            await AddAsync($"stool {number}");
        await using var tab = await dashboard.OpenAsync(new TabOptions { Width = 390 });
        await tab.GoAsync(QuickEdit);
        await tab.Page.FillAsync($"[name=price-{desk}]", "1");
        await tab.Link("Cancel").ClickAsync();
        await Expect(tab.Heading).ToHaveTextAsync("Products");

        await tab.Button("Undo").ClickAsync();
        await tab.Button($"{_word} desk (Price)").ClickAsync();

        await Expect(tab.Page.Locator(".restored")).ToHaveValueAsync("1");
        await Expect(tab.Page.Locator(".restored")).ToBeInViewportAsync();
    }

    [Fact]
    public async Task An_undone_row_of_a_partly_saved_list_is_not_restored()
    {
        var (desk, stool) = (await AddAsync("desk"), await AddAsync("stool"));
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync(QuickEdit);
        await tab.Page.FillAsync($"[name=price-{desk}]", "1");
        await tab.Page.FillAsync($"[name=price-{stool}]", "much");
        await tab.Button("Save changes").ClickAsync();
        await tab.Button("Undo").ClickAsync();
        await Expect(tab.Heading).ToHaveTextAsync("Products");

        await tab.GoAsync(QuickEdit);

        await Expect(tab.Page.Locator($"[name=price-{desk}]")).ToHaveValueAsync("");
        await Expect(tab.Page.Locator(".restored")).ToHaveValueAsync("much");
    }

    [Fact]
    public async Task A_sale_that_the_conflict_page_showed_does_not_return_with_the_draft()
    {
        var chair = await AddAsync("chair");
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/products/{chair}");
        await tab.Page.FillAsync("[name=description]", "Solid oak");
        await ChangeAsColleagueAsync(chair, ("description", "Pine"), ("price", "80"), ("formerPrice", "100"));
        await tab.Button("Save").ClickAsync();
        await Expect(tab.Page.Locator(".conflict")).ToBeVisibleAsync();
        await tab.WaitForLoadAsync();
        await ChangeAsColleagueAsync(chair, ("price", "100"), ("formerPrice", ""));

        await tab.GoAsync($"/admin/products/{chair}");

        await Expect(tab.Page.Locator(".restored")).ToHaveValueAsync("Solid oak");
        await Expect(tab.Page.Locator("[name=price]")).ToHaveValueAsync("100.00");
        await Expect(tab.Page.Locator("[name=formerPrice]")).ToHaveValueAsync("");
    }

    [Fact]
    public async Task A_restored_former_price_is_unfolded_and_conflicts_with_a_later_price()
    {
        var chair = await AddAsync("chair");
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/products/{chair}");
        await FillAsync(tab.Page, "formerPrice", "120");
        await ChangeAsColleagueAsync(chair, ("price", "90"));

        await tab.Page.ReloadWhenLoadedAsync();

        await Expect(tab.Page.Locator(".restored")).ToBeVisibleAsync();
        await Expect(tab.Message).ToContainTextAsync("was saved with another value meanwhile");
        await tab.Button("Save").ClickAsync();
        await Expect(tab.Page.Locator(".conflict")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task A_draft_in_another_format_is_removed()
    {
        var chair = await AddAsync("chair");
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/products/{chair}");
        await tab.Page.EvaluateAsync(
            """
            id => {
                const { cookiePath, user } = document.documentElement.dataset;
                const base = { title: 'Seat', price: '', 'reserved=true': false, 'soldOut=true': false, 'visible=true': true, version: '1' };
                const work = { base, changes: { title: 'Armchair', 'reserved=true': true } };
                const key = `draft:${JSON.stringify([cookiePath, user, `product ${id}`])}0123456789abcdef0123456789abcdef`;
                localStorage.setItem(key, JSON.stringify({ isUnconfirmed: false, work, tab: 'closed', at: Date.now() }));
            }
            """,
            chair
        );

        await tab.Page.ReloadWhenLoadedAsync();

        await tab.Page.WaitForFunctionAsync("() => !JSON.stringify(localStorage).includes('Armchair')");
        await Expect(tab.Page.Locator("[name=title]")).ToHaveValueAsync($"{_word} chair");
    }

    private static async Task FillAsync(IPage page, string name, string value)
    {
        if (!await page.Locator($"[name={name}]").IsVisibleAsync())
            await page.GetByText("More options").ClickAsync();
        await page.FillAsync($"[name={name}]", value);
    }

    private async Task<int> AddAsync(string name) => (await dashboard.AddAsync($"{_word} {name}")).Id;

    private async Task ChangeAsColleagueAsync(int product, params (string Name, string Value)[] fields)
    {
        await using var colleague = await dashboard.OpenAsync();
        await colleague.GoAsync($"/admin/products/{product}");
        foreach (var (name, value) in fields)
            await FillAsync(colleague.Page, name, value);
        await colleague.Button("Save").ClickAsync();
        await Expect(colleague.Heading).ToHaveTextAsync("Products");
    }
}

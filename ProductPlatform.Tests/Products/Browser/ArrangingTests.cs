using Admin.Data;
using Admin.Data.Products;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Catalogue;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.Tests.Products.Browser;

public sealed class ArrangingTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    private readonly string _word = BrowserFixture.Word();

    [Fact]
    public async Task Selected_products_are_featured_ordered_and_removed()
    {
        var (bowl, mug) = (await dashboard.AddAsync($"{_word} bowl"), await dashboard.AddAsync($"{_word} mug"));
        await using var tab = await dashboard.OpenAsync();
        await ApplyToAllAsync(tab, "Feature");
        var titles = tab.Page.Locator(".featured a", new() { HasText = _word });
        await Expect(titles).ToHaveTextAsync([bowl.Title, mug.Title]);
        await tab.AssertAccessibleAsync();

        await tab.Button($"Move {mug.Title} up").ClickAsync();
        await Expect(titles).ToHaveTextAsync([mug.Title, bowl.Title]);
        await Expect(tab.Button($"Move {mug.Title} up")).ToBeFocusedAsync();
        await tab.WaitForLoadAsync();
        var handles = tab.Page.Locator(".featured li", new() { HasText = _word }).Locator("[data-handle]");
        await handles.First.DragToAsync(handles.Last);
        await Expect(tab.Button($"Move {mug.Title} down")).ToBeFocusedAsync();
        await Expect(titles).ToHaveTextAsync([bowl.Title, mug.Title]);

        await tab.Button($"Stop featuring {bowl.Title}").ClickAsync();
        await Expect(tab.Message).ToHaveTextAsync($"The product {bowl.Title} is no longer featured.");
        await tab.Button("Undo").ClickAsync();
        await Expect(titles).ToHaveTextAsync([bowl.Title, mug.Title]);

        await tab.Button($"Stop featuring {bowl.Title}").ClickAsync();
        await Expect(titles).ToHaveTextAsync([mug.Title]);
        await tab.GoAsync($"/admin/products?q={_word}");
        await Expect(tab.Page.Locator("tbody .badge")).ToHaveTextAsync(["Featured"]);
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task Selected_products_are_marked_as_sold_out_and_available()
    {
        var mug = await dashboard.AddAsync($"{_word} mug");
        await using var tab = await dashboard.OpenAsync(new TabOptions { Width = 390 });

        await ApplyToAllAsync(tab, "Mark as sold out");
        await Expect(tab.Page.Locator("tbody [aria-pressed=true]")).ToHaveTextAsync(["Sold out"]);

        await ApplyToAllAsync(tab, "Mark as available");
        await Expect(tab.Message).ToContainTextAsync($"“{mug.Title}” is now available.");
        Assert.False((await dashboard.FindAsync(mug.Id))!.SoldOut);
    }

    [Fact]
    public async Task On_a_phone_the_last_row_can_be_scrolled_above_the_message()
    {
        for (var number = 0; number < 10; number++)
            await dashboard.AddAsync($"{_word} {number} with a title that makes the message longer than one line");
        await using var tab = await dashboard.OpenAsync(new TabOptions { Width = 390 });
        await tab.GoAsync($"/admin/products?q={_word}");

        await tab.Page.Locator("tbody .reserved").Last.ClickAsync();

        await Expect(tab.Message).ToContainTextAsync($"“{_word} 0 with");
        await tab.Page.WaitForFunctionAsync(
            """
            () => {
                scrollTo({ top: 1e6, behavior: 'instant' });
                return document.querySelector('.list').getBoundingClientRect().bottom <= document.querySelector('.flash').getBoundingClientRect().top;
            }
            """
        );
    }

    [Fact]
    public async Task A_sale_ends_with_the_exact_price_after_the_piece_was_reserved()
    {
        var content = new ProductContent($"{_word} lamp", "/pictures/lamp.svg") { Details = new() { Price = 19.99m } };
        var lamp = await dashboard.WithAsync((ProductStore store) => store.CreateAsync(content, 0, "seed", default));
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/products?q={_word}");
        await tab.Page.CheckAsync("tbody [name=id]");
        await tab.Button("Edit selected…").ClickAsync();
        await tab.Page.SelectOptionAsync("[name=priceDirection]", "lower");
        await tab.Page.FillAsync("#id_priceBy", "33");
        await tab.Field("Sale: show the former prices").CheckAsync();
        await tab.Button("Preview").ClickAsync();
        await tab.Button("Change 1 product").ClickAsync();
        await tab.Button($"Reserved: {lamp.Title}").ClickAsync();
        await Expect(tab.Page.Locator("tbody [aria-pressed=true]")).ToHaveTextAsync("Reserved");

        await tab.GoAsync($"/admin/products?q={_word}&state=reduced");
        await Expect(tab.Page.Locator("td.number s")).ToContainTextAsync("$19.99");
        await tab.AssertAccessibleAsync();
        await tab.Button("End sale").ClickAsync();
        await Expect(tab.Page.Locator("tbody del")).ToHaveTextAsync("13.39 (formerly 19.99)");
        await Expect(tab.Page.Locator("tbody ins")).ToHaveTextAsync("19.99");
        await tab.AssertAccessibleAsync();
        await tab.Button("End sale").ClickAsync();

        await Expect(tab.Message).ToContainTextAsync("The sale of 1 product has ended.");
        Assert.Equal(content with { Display = new() { Reserved = true } }, (await dashboard.FindAsync(lamp.Id))!.Content);
    }

    [Theory]
    [InlineData("en")]
    [InlineData("de")]
    [InlineData("es")]
    [InlineData("fr")]
    public async Task A_phone_shows_five_products_of_a_category_and_the_button_for_photos(string language)
    {
        var content = new ProductContent("Enfilade en teck, années 60", "/pictures/mug.svg")
        {
            Details = new()
            {
                Category = _word,
                Price = 1250,
                FormerPrice = 1490,
            },
        };
        for (var count = 0; count < 6; count++)
            await dashboard.WithAsync((ProductStore store) => store.CreateAsync(content, 0, "seed", default));
        await using var tab = await dashboard.OpenAsync(
            new TabOptions
            {
                Width = 390,
                Language = language,
                HasTouch = true,
            }
        );
        await tab.Page.SetViewportSizeAsync(390, 844);

        await tab.GoAsync($"/admin/products?category={_word}");

        await Expect(tab.Page.Locator("tbody tr").Nth(4)).ToBeInViewportAsync(new() { Ratio = 0.99f });
        await Expect(tab.Page.Locator(".tools > a[href$='/photos']")).ToBeInViewportAsync();
        await tab.AssertFitsAsync();
        await tab.AssertAccessibleAsync();
    }

    [Fact]
    public async Task A_category_is_renamed_in_one_step_that_can_be_undone()
    {
        var content = new ProductContent($"{_word} mug", "/pictures/mug.svg") { Details = new() { Category = _word } };
        var mug = await dashboard.WithAsync((ProductStore store) => store.CreateAsync(content, 0, "seed", default));
        await using var tab = await dashboard.OpenAsync(new TabOptions { Width = 390 });
        await tab.GoAsync($"/admin/products?category={_word}");
        await tab.AssertFitsAsync();
        await tab.Page.ClickAsync(".filter-toggle");
        await tab.Link("Rename category").ClickAsync();
        await tab.Field("New name").FillAsync($"{_word} cups");
        await tab.AssertAccessibleAsync();
        await tab.Button("Rename category").ClickAsync();

        await Expect(tab.Page.Locator("tbody .help")).ToHaveTextAsync($"{_word} cups");
        Assert.Contains(
            new(_word, $"{_word} cups"),
            (await dashboard.WithAsync((AdminDbContext db) => StoredShop.ReadAsync(db, default))).Renames
        );

        await tab.Button("Undo").ClickAsync();
        await Expect(tab.Message).ToHaveTextAsync("Undone. 1 product restored.");
        Assert.Equal(_word, (await dashboard.FindAsync(mug.Id))!.Category);
    }

    private async Task ApplyToAllAsync(Tab tab, string action)
    {
        await tab.GoAsync($"/admin/products?q={_word}&sort=title");
        foreach (var box in await tab.Page.Locator("tbody [name=id]").AllAsync())
            await box.CheckAsync();

        await tab.Page.Locator(".selection summary").ClickAsync();
        await tab.Button(action).ClickAsync();
    }
}

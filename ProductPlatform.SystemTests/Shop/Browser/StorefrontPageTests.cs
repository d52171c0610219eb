using Microsoft.Playwright;
using ProductPlatform.TestEnvironment;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Shop.Browser;

/// <summary>Tests the order, search, width and size of the shop's pages.</summary>
public sealed class StorefrontPageTests(StorefrontFixture storefront) : IClassFixture<StorefrontFixture>
{
    private const int MaxBytes = 100_000;

    /// <summary>Makes the text as wide as the widest fonts.</summary>
    private const string WidenText = """
        () => {
            const sheet = new CSSStyleSheet();
            sheet.replaceSync("* { font-family: monospace !important; letter-spacing: .1em !important; }");
            document.adoptedStyleSheets = [sheet];
        }
        """;

    private const string Bytes = """
        () => [...performance.getEntriesByType("navigation"), ...performance.getEntriesByType("resource")]
            .reduce((sum, entry) => sum + entry.transferSize, 0)
        """;

    [Fact]
    public async Task Products_are_sorted_by_date_or_likes()
    {
        var word = BrowserFixture.Word();
        var products = new List<(int Id, string Title)>();
        foreach (var title in (string[])[$"{word} a", $"{word} b", $"{word} c"])
            products.Add((await storefront.AddAsync(title), title));
        var newest = products.OrderByDescending(product => product.Id).Select(product => product.Title).ToArray();
        await using var tab = await storefront.OpenAsync(new TabOptions { Script = false });
        await LikeAsync(tab, products.Single(product => product.Title == newest[2]).Id, 1, 2, 3);
        await LikeAsync(tab, products.Single(product => product.Title == newest[1]).Id, 1);
        await tab.GoAsync($"/?q={word}");
        await Expect(tab.Page.Locator(".products h2")).ToHaveTextAsync(newest);
        await tab.Page.ClickAsync(".sort summary");
        await tab.Link("Most liked").ClickAsync();

        await Expect(tab.Page.Locator(".products h2")).ToHaveTextAsync([newest[2], newest[1], newest[0]]);
        await Expect(tab.Page.Locator(".count").First).ToHaveTextAsync("3 likes");
        await Expect(tab.Page.Locator(".sort [aria-current]")).ToHaveTextAsync("Most liked");
    }

    [Theory]
    [InlineData(2)]
    [InlineData(30)]
    public async Task Sorted_by_likes_every_product_is_on_exactly_one_page(int liked)
    {
        var word = BrowserFixture.Word();
        var ids = new List<int>();
        for (var number = 0; number < 60; number++)
            ids.Add(await storefront.AddAsync($"{word} {number}"));
        // Select neither the newest nor the oldest products.
        var favourites = ids.Order().Skip(15).Take(liked).ToList();
        await using var tab = await storefront.OpenAsync(new TabOptions { Script = false });
        foreach (var id in favourites)
            await LikeAsync(tab, id, 1);
        await LikeAsync(tab, favourites[0], 2);

        var shown = new List<int>();
        for (var page = 1; page <= 3; page++)
        {
            await tab.GoAsync($"/?q={word}&sort=likes&page={page}");
            foreach (var item in await tab.Page.Locator(".products > li").AllAsync())
                shown.Add(int.Parse((await item.GetAttributeAsync("id"))![1..], System.Globalization.CultureInfo.InvariantCulture));
        }

        Assert.Equal([favourites[0], .. favourites.Skip(1).OrderDescending(), .. ids.Except(favourites).OrderDescending()], shown);
    }

    [Fact]
    public async Task The_shop_works_in_a_browser_of_2022()
    {
        var id = await storefront.AddAsync(BrowserFixture.Word(), details: new() { Link = "https://shop.example/mug" });
        await using var tab = await storefront.OpenAsync();
        await tab.UseOldBrowserAsync();
        await tab.GoAsync($"/products/{id}");

        await Expect(tab.Link("Buy")).ToHaveCSSAsync("background-color", "rgb(11, 110, 110)");
        await Expect(tab.Page.Locator(".product .like button")).ToHaveCSSAsync("border-top-color", "rgb(133, 127, 115)");
        await tab.Page.Locator(".product .like button").ClickAsync();
        await Expect(tab.Page.Locator(".product [data-word]")).ToHaveTextAsync("Liked");
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task A_search_can_be_cleared_and_keeps_the_order()
    {
        await using var tab = await storefront.OpenAsync(new TabOptions { Script = false });
        await tab.GoAsync("/?sort=likes");
        await tab.Page.FillAsync("[type=search]", BrowserFixture.Word());
        await tab.Button("Search").ClickAsync();
        await Expect(tab.Page.Locator(".empty h2")).ToHaveTextAsync("Nothing found");
        await Expect(tab.Page.Locator(".sort")).ToHaveCountAsync(0);
        await tab.Link("Clear search").ClickAsync();

        await Expect(tab.Page).ToHaveURLAsync(new System.Text.RegularExpressions.Regex(@"/\?sort=likes$"));
        await Expect(tab.Heading).ToHaveTextAsync("Products");
    }

    [Fact]
    public async Task Pages_have_numbers_and_URLs()
    {
        var word = BrowserFixture.Word();
        for (var number = 0; number < 97; number++)
            await storefront.AddAsync($"{word} {number}");
        await using var tab = await storefront.OpenAsync(new TabOptions { Script = false });
        await tab.GoAsync($"/?q={word}");
        await Expect(tab.Page.Locator(".pages")).ToHaveTextAsync(new System.Text.RegularExpressions.Regex(@"^\s*1\s*2\s*…\s*5\s*›\s*$"));
        await tab.Link("Page 5").ClickAsync();

        await Expect(tab.Page.Locator(".products > li")).ToHaveCountAsync(1);
        await Expect(tab.Page.Locator(".pages [aria-current]")).ToHaveTextAsync("5");
    }

    [Theory]
    [InlineData("/")]
    [InlineData("/?q=nothing-has-this")]
    [InlineData("/products/1")]
    public async Task Every_page_fits_a_small_phone_with_any_font(string path)
    {
        await storefront.AddAsync("A product with an unusually long name for a small phone");
        await using var tab = await storefront.OpenAsync(new TabOptions { Width = 320 });
        await tab.GoAsync(path);
        await tab.Page.EvaluateAsync(WidenText);

        var width = await tab.Page.EvaluateAsync<int>("document.documentElement.scrollWidth");
        Assert.True(width <= 320, $"{path} is {width} wide.");
    }

    [Fact]
    public async Task A_full_page_is_small_and_has_no_layout_shift()
    {
        var word = BrowserFixture.Word();
        for (var number = 0; number < 24; number++)
            await storefront.AddAsync($"{word} {number}", "/pictures/teapot.svg");
        await using var tab = await storefront.OpenAsync();
        await tab.Page.GotoAsync($"/?q={word}", new PageGotoOptions { WaitUntil = WaitUntilState.NetworkIdle });
        await tab.Page.EvaluateAsync("scrollTo(0, document.body.scrollHeight)");
        await Eventually.IsTrueAsync(
            () => tab.Page.EvaluateAsync<bool>("[...document.querySelectorAll('.products img')].at(-1).complete"),
            "the last picture has loaded"
        );

        Assert.Equal(0, await tab.MeasureLayoutShiftAsync());
        Assert.InRange(await tab.Page.EvaluateAsync<int>(Bytes), 1, MaxBytes);
        Assert.True(await tab.Page.EvaluateAsync<bool>("[...document.images].every(image => image.width && image.hasAttribute('height'))"));
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task Product_cards_have_no_empty_space_at_the_bottom()
    {
        var word = BrowserFixture.Word();
        await storefront.AddAsync(word);
        await using var tab = await storefront.OpenAsync();
        await tab.GoAsync($"/?q={word}");

        Assert.InRange(
            await tab.Page.EvaluateAsync<double>(
                "document.querySelector('.products li').getBoundingClientRect().bottom - document.querySelector('.products h2').getBoundingClientRect().bottom"
            ),
            0,
            16
        );
    }

    [Theory]
    [InlineData(false, 1280)]
    [InlineData(true, 390)]
    public async Task The_page_of_a_product_is_accessible(bool dark, int width)
    {
        var id = await storefront.AddAsync("A mug to look at");
        await using var tab = await storefront.OpenAsync(new TabOptions { Dark = dark, Width = width });
        await tab.GoAsync($"/products/{id}");

        await tab.AssertAccessibleAsync();
        tab.AssertNoErrors();
    }

    private async Task LikeAsync(Tab tab, int product, params int[] users)
    {
        foreach (var user in users)
        {
            storefront.Admin.Answer = AdminStub.User(user);
            Assert.Equal(200, (await tab.Http.PostAsync($"/flask/api/products/{product}/like")).Status);
        }
    }
}

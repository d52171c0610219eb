using System.Text.RegularExpressions;
using Microsoft.Playwright;
using ProductPlatform.Catalogue;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Shop.Browser;

public sealed class ListAppearanceTests(StorefrontFixture storefront) : IClassFixture<StorefrontFixture>
{
    private static readonly ProductDetails Reduced = new() { Price = 1250, FormerPrice = 1490 };

    [Theory]
    [InlineData(390, true)]
    [InlineData(1280, false)]
    public async Task Whole_photos_and_labels_fit_into_the_list_and_the_snippet(int width, bool isDark)
    {
        await storefront.SetIdentityAsync(new("Patina", "CHF") { WholePhotos = true, SinglePieces = true });
        await storefront.AddAsync("Sideboard", details: Reduced, display: new() { Reserved = true });
        await storefront.AddAsync("Floor lamp", details: Reduced, display: new() { SoldOut = true });
        await using var tab = await storefront.OpenAsync(new TabOptions { Width = width, Dark = isDark });

        foreach (var path in (string[])["/", "/embed"])
        {
            await tab.GoAsync(path);
            await Expect(tab.Page.Locator(".picture img").First).ToHaveCSSAsync("object-fit", "contain");
            Assert.Equal(0, await tab.MeasureLayoutShiftAsync());
            await tab.AssertFitsAsync();
            await tab.AssertAccessibleAsync();
        }
    }

    [Theory]
    [InlineData(390)]
    [InlineData(1280)]
    public async Task A_whole_photo_is_neither_covered_nor_rounded_and_has_no_white_bars(int width)
    {
        await storefront.SetIdentityAsync(new("Patina", "CHF") { WholePhotos = true });
        var word = BrowserFixture.Word();
        await storefront.AddAsync(
            "Shelf",
            ShopPicture.SampleAddress,
            details: Reduced with
            {
                Category = word,
            },
            display: new() { Reserved = true }
        );
        await using var tab = await storefront.OpenAsync(new TabOptions { Width = width, Dark = true });

        await tab.GoAsync($"/?category={word}");

        var card = tab.Page.Locator(".products > li");
        await Expect(card).ToHaveCSSAsync("border-top-left-radius", "0px");
        await Expect(card.Locator("img")).ToHaveCSSAsync("background-size", "calc(100% - 2px) calc(45% - 2px)");
        await Expect(card.Locator("img")).ToHaveCSSAsync("background-position", new Regex("1px.*1px"));
        var picture = (await card.Locator(".picture").BoundingBoxAsync())!;
        foreach (var part in (string[])[".reserved", ".like button"])
            Assert.True((await card.Locator(part).BoundingBoxAsync())!.Y >= picture.Y + picture.Height, part);
    }

    [Fact]
    public async Task A_small_phone_shows_whole_titles_and_prices_and_a_single_piece_has_no_like_count()
    {
        await storefront.SetIdentityAsync(
            new("Patina", "SEK")
            {
                WholePhotos = true,
                SinglePieces = true,
                SerifHeadings = true,
            }
        );
        var word = BrowserFixture.Word();
        await storefront.AddAsync(
            "Extending dining table in teak and brass by Alfred Hendrickx for Belform, with two leaves",
            details: new() { Price = 1234.5m, Category = word }
        );
        await using var tab = await storefront.OpenAsync(new TabOptions { Width = 320, Language = "de-DE" });
        await tab.GoAsync($"/?category={word}");
        var card = tab.Page.Locator(".products > li");

        await card.Locator(".like button").ClickAsync();

        await Expect(card.Locator(".message.good")).ToBeAttachedAsync();
        await Expect(card.Locator(".count")).ToHaveCountAsync(0);
        var title = card.Locator("h2 a");
        await Expect(title).ToHaveCSSAsync("font-family", new Regex("^ui-serif"));
        Assert.Equal((await card.BoundingBoxAsync())!.Width, (await title.BoundingBoxAsync())!.Width);
        Assert.InRange(await title.EvaluateAsync<int>("link => link.scrollHeight - link.clientHeight"), 0, 2);
        Assert.InRange((await card.Locator(".price").BoundingBoxAsync())!.Height, 15, 30);
        await tab.AssertFitsAsync();
        await tab.AssertAccessibleAsync();
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task A_wide_table_is_whole_on_a_wide_screen_and_on_paper()
    {
        const int paperWidth = 700;
        const string table = """
            | Bestimmungsland | Versanddienstleister | Transportversicherung | Zustellgeschwindigkeit | Sendungsverfolgung |
            |---|---|---|---|---|
            | Liechtenstein | Speditionsunternehmen | eingeschlossen | 3 bis 5 Werktage | Benachrichtigungsdienst |
            """;
        await storefront.SetPagesAsync([new TextPage("versand", "Versand", table)]);
        await using var tab = await storefront.OpenAsync();
        await tab.GoAsync("/pages/versand");
        var lastCell = tab.Page.Locator("td").Last;

        await Expect(lastCell).ToBeInViewportAsync(new() { Ratio = 0.99f });
        await tab.Page.SetViewportSizeAsync(paperWidth, TabOptions.Height);
        await tab.AssertFitsAsync();
        await tab.Page.EmulateMediaAsync(new() { Media = Media.Print });
        await Expect(lastCell).ToBeInViewportAsync(new() { Ratio = 0.99f });
    }

    [Theory]
    [InlineData(true, "rgb(247, 246, 243)")]
    [InlineData(false, "rgb(18, 21, 26)")]
    public async Task A_shop_can_stay_light_on_a_dark_device_and_shows_no_logo_of_ours(bool isLight, string background)
    {
        await storefront.SetIdentityAsync(new("Patina", "CHF") { AlwaysLight = isLight, Accent = "#9a3412" });
        await storefront.AddAsync("Stool", details: Reduced);
        await using var tab = await storefront.OpenAsync(new TabOptions { Dark = true });

        await tab.GoAsync("/");

        await Expect(tab.Page.Locator("body")).ToHaveCSSAsync("background-color", background);
        await Expect(tab.Page.Locator(".brand img")).ToHaveCountAsync(0);
        await tab.AssertAccessibleAsync();
    }

    [Fact]
    public async Task One_link_prints_all_pages_of_a_list_with_the_prices_to_pay_in_one_column()
    {
        var word = BrowserFixture.Word();
        for (var number = 0; number < 30; number++)
        {
            await storefront.AddAsync(
                $"Print {number}",
                details: new()
                {
                    Price = 640,
                    FormerPrice = number * 50,
                    Category = word,
                }
            );
        }

        await using var tab = await storefront.OpenAsync();
        await tab.Page.AddInitScriptAsync("window.print = () => { document.body.dataset.printed = 'yes'; }");
        await tab.GoAsync($"/?category={word}&page=2");

        await tab.Link("Print price list").ClickAsync();

        await Expect(tab.Page.Locator("body")).ToHaveAttributeAsync("data-printed", "yes");
        await tab.AssertAccessibleAsync();
        await tab.Page.EmulateMediaAsync(new() { Media = Media.Print });
        var edges = await tab
            .Page.Locator(".price > bdi")
            .EvaluateAllAsync<double[]>("all => all.map(price => price.getBoundingClientRect().right)");
        Assert.Equal(30, edges.Length);
        Assert.InRange(edges.Max() - edges.Min(), 0, 1);
    }

    [Fact]
    public async Task A_printed_list_is_a_price_list_that_says_if_it_is_a_part()
    {
        var word = BrowserFixture.Word();
        await storefront.SetIdentityAsync(new("Patina", "CHF") { FooterLinks = [new("Call", "tel:+41215550123")] });
        await storefront.AddAsync("Table");
        await storefront.AddAsync("Chair", details: Reduced with { Category = word });
        await using var tab = await storefront.OpenAsync();
        await tab.GoAsync($"/?category={word}");
        var head = tab.Page.Locator(".printed");
        await Expect(head).ToBeHiddenAsync();

        await tab.Page.EmulateMediaAsync(new() { Media = Media.Print });

        await Expect(tab.Link("Patina")).ToBeVisibleAsync();
        await Expect(head.GetByText("+41 21 555 01 23")).ToBeVisibleAsync();
        await Expect(head).ToContainTextAsync("Only a part of the shop’s products: 1 of");
        Assert.InRange((await tab.Page.Locator(".products > li").BoundingBoxAsync())!.Height, 20, 45);
        await tab.AssertAccessibleAsync();
    }
}

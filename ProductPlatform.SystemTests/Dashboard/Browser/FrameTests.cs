using Microsoft.Playwright;
using ProductPlatform.TestEnvironment;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Dashboard.Browser;

/// <summary>Tests the common parts of all pages of the dashboard. It has its own fixture, so that it runs beside the other browser
/// tests.</summary>
public sealed class FrameTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    /// <summary>Finds text that is wider than its box.</summary>
    private const string Overflowing = """
        () => {
            const found = [];
            for (const box of document.querySelectorAll('.figure, .card, .button, button, .badge')) {
                const edge = box.getBoundingClientRect().right - parseFloat(getComputedStyle(box).paddingRight) + 1;
                const walker = document.createTreeWalker(box, NodeFilter.SHOW_TEXT);
                for (const range = document.createRange(); walker.nextNode(); ) {
                    if (walker.currentNode.parentElement.closest('.visually-hidden, .word, .scroll, pre, textarea, select, svg')) continue;
                    if (getComputedStyle(walker.currentNode.parentElement).clipPath !== 'none') continue;
                    range.selectNodeContents(walker.currentNode);
                    if ([...range.getClientRects()].some(part => part.width > 0 && part.right > edge)) found.push(`${location.pathname} ${innerWidth}: ${walker.currentNode.data}`);
                }
            }
            return found;
        }
        """;

    public static TheoryData<string> TypicalPages => [.. DashboardPages.Typical];

    public static TheoryData<string> OtherPages => [.. DashboardPages.All.Except(DashboardPages.Typical)];

    [Theory]
    [MemberData(nameof(TypicalPages))]
    public Task A_page_has_no_script_errors_is_accessible_and_fits_its_window(string path) => AssertWorksAsync(path);

    [Theory]
    [MemberData(nameof(OtherPages))]
    public Task Each_other_page_also_has_no_script_errors_is_accessible_and_fits_its_window(string path) => AssertWorksAsync(path);

    private async Task AssertWorksAsync(string path)
    {
        var address = await dashboard.FillAsync(path);
        // German has the longest words.
        await using var tab = await dashboard.OpenAsync(
            new TabOptions { Language = "de", Person = path == "/admin/login" ? null : TestSignIn.Superuser }
        );
        await tab.GoAsync(address);

        // ASP.NET Core adds no token to forms with an <c>action</c> attribute.
        await Expect(tab.Page.Locator("form[method=post]:not(:has([name=__RequestVerificationToken]))")).ToHaveCountAsync(0);
        await tab.AssertAccessibleAsync();
        await AssertFitsAsync(tab, path);
        await tab.Page.EmulateMediaAsync(new() { ColorScheme = ColorScheme.Dark });
        await tab.Page.SetViewportSizeAsync(320, 700);
        await tab.AssertReadableAsync();
        await AssertFitsAsync(tab, path);
        tab.AssertNoErrors();
    }

    private static async Task AssertFitsAsync(Tab tab, string path)
    {
        await tab.AssertFitsAsync();
        // On a small phone, the name on the sign-in page uses the padding of its card.
        if (path != "/admin/login")
            Assert.Empty(await tab.Page.EvaluateAsync<string[]>(Overflowing));
    }

    [Theory]
    [InlineData("/admin")]
    [InlineData("/admin/products")]
    [InlineData("/admin/products/add")]
    [InlineData("/admin/products/{product}")]
    [InlineData("/admin/likes")]
    [InlineData("/admin/changes")]
    public async Task Nothing_moves_on_a_phone_that_gets_the_scripts_after_the_page(string path)
    {
        await using var tab = await dashboard.OpenAsync(new TabOptions { Width = 390 });
        await tab.Page.RouteAsync("**/admin/photos.*", async route =>
        {
            await Eventually.IsTrueAsync(() => tab.Page.EvaluateAsync<bool>("document.readyState !== 'loading'"), "the page is parsed");
            await route.ContinueAsync();
        });

        await tab.GoAsync(await dashboard.FillAsync(path));

        Assert.InRange(await tab.MeasureLayoutShiftAsync(), 0, 0.05);
        await tab.AssertAccessibleAsync();
    }

    [Theory]
    [InlineData("/admin/nowhere", TestSignIn.Superuser, "We couldn't find that page")]
    [InlineData("/admin/products/999999999/history", TestSignIn.Superuser, "We couldn't find that page")]
    [InlineData("/admin/products/add", "vera|products.view", "You don't have permission")]
    public async Task An_error_page_shows_the_reason(string path, string person, string headline)
    {
        await using var tab = await dashboard.OpenAsync(new TabOptions { Person = person });
        await tab.GoAsync(path);

        await Expect(tab.Heading).ToHaveTextAsync(headline);
        await Expect(tab.Page.Locator(".side .home")).ToBeVisibleAsync();
        await tab.AssertAccessibleAsync();
    }

    [Theory]
    [InlineData("/admin")]
    [InlineData("/admin/products")]
    [InlineData("/admin/products/{product}")]
    [InlineData("/admin/users/{user}")]
    [InlineData("/admin/account")]
    public async Task Every_page_and_its_navigation_fit_a_small_phone_with_a_wide_font(string path)
    {
        await using var tab = await dashboard.OpenAsync();
        await tab.Page.SetViewportSizeAsync(320, 700);
        await tab.GoAsync(await dashboard.FillAsync(path));
        await tab.Page.EvaluateAsync("() => { document.body.style.fontFamily = 'Verdana, \"DejaVu Sans\", sans-serif' }");

        await tab.AssertFitsAsync();
        await tab.Button("Menu").ClickAsync();
        foreach (var entry in await tab.Page.Locator(".side a:not(.add)").AllAsync())
            Assert.InRange((await entry.BoundingBoxAsync())!.X, 0, 320);
    }

    [Theory]
    [InlineData("/admin/changes")]
    [InlineData("/admin/deadletters?queue=main")]
    public async Task Rows_that_are_shown_as_cards_on_a_small_phone_are_complete(string path)
    {
        await dashboard.AddAsync($"A title of several words, {BrowserFixture.Word()}");
        await dashboard.AddDeadLetterAsync("no json");
        await using var tab = await dashboard.OpenAsync();
        await tab.Page.SetViewportSizeAsync(320, 700);
        await tab.GoAsync(path);
        await tab.Page.EvaluateAsync("() => { document.body.style.fontFamily = 'Verdana, \"DejaVu Sans\", sans-serif' }");

        Assert.NotEqual(0, await tab.Page.Locator(".stacked tbody td").CountAsync());
        Assert.Empty(
            await tab.Page.EvaluateAsync<string[]>(
                """
                () => [...document.querySelectorAll('.stacked tbody td')]
                    .filter(cell => cell.scrollWidth > cell.clientWidth || cell.scrollHeight > cell.clientHeight + 1
                        || cell.getBoundingClientRect().right > 320)
                    .map(cell => cell.outerHTML)
                """
            )
        );
    }

    [Fact]
    public async Task The_header_of_a_list_stays_visible()
    {
        for (var product = 0; product < 30; product++)
            await dashboard.AddAsync(BrowserFixture.Word());
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/products");
        await tab.Page.Locator("tbody [name=id]").First.CheckAsync();
        await tab.Page.Locator("tbody tr").Nth(29).ScrollIntoViewIfNeededAsync();

        await Expect(tab.Page.Locator("thead th").Nth(2)).ToBeInViewportAsync();
        await Expect(tab.Button("Delete selected…")).ToBeInViewportAsync();
        await Expect(tab.Page.Locator(".side .home")).ToBeInViewportAsync();
        Assert.InRange((await tab.Page.Locator("tbody tr").First.BoundingBoxAsync())!.Height, 40, 48);
    }

    [Fact]
    public async Task Browsers_keep_scripts_and_styles_until_they_change()
    {
        await using var tab = await dashboard.OpenAsync(new TabOptions { Width = 1000 });
        var files = new System.Collections.Concurrent.ConcurrentBag<IResponse>();
        tab.Page.Response += (_, response) => files.Add(response);
        await tab.GoAsync("/admin/products");
        await Expect(tab.Page.Locator("[data-shortcuts]")).Not.ToHaveAttributeAsync("hidden", "");

        var scripts = files.Where(file => file.Request.ResourceType is "script" or "stylesheet").ToList();
        Assert.InRange(scripts.Count, 15, 60);
        Assert.Empty(
            scripts
                .Where(file => !file.Headers["cache-control"].Contains("immutable", StringComparison.Ordinal))
                .Select(file => $"{file.Url}: {file.Headers["cache-control"]}")
        );
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task The_overview_requires_signing_in()
    {
        await using var tab = await dashboard.OpenAsync(new TabOptions { Person = null });
        var answer = await tab.Page.GotoAsync("/admin");

        Assert.Equal(401, answer!.Status);
        await Expect(tab.Heading).Not.ToHaveTextAsync("Overview");
    }

    [Fact]
    public async Task The_navigation_contains_only_pages_that_the_user_has_permission_to_view()
    {
        await dashboard.AddAsync("Mug");
        await using var tab = await dashboard.OpenAsync(new TabOptions { Person = "vera|products.view" });
        await tab.GoAsync("/admin");

        await Expect(tab.Page.Locator(".side li > a")).ToHaveTextAsync(["Products", "Insights", "Share", "Changes"]);
        await Expect(tab.Page.Locator(".figure .label")).ToHaveTextAsync(["Products", "Likes today"]);
        tab.AssertNoErrors();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_selected_theme_is_kept(bool script)
    {
        await using var tab = await dashboard.OpenAsync(new TabOptions { Script = script });
        await tab.GoAsync("/admin/products");
        await tab.Page.Locator(".top summary").ClickAsync();
        await tab.Button("Dark").ClickAsync();
        await Expect(tab.Page.Locator("html")).ToHaveAttributeAsync("data-theme", "dark");
        await tab.GoAsync("/admin/likes");

        await Expect(tab.Page.Locator("html")).ToHaveAttributeAsync("data-theme", "dark");
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task Times_are_in_the_time_zone_of_the_user()
    {
        var product = await dashboard.AddAsync(BrowserFixture.Word());
        await using var tab = await dashboard.OpenAsync(new TabOptions { Zone = "Asia/Tokyo" });
        await tab.GoAsync($"/admin/products/{product.Id}");
        await Expect(tab.Page.Locator(".facts time").First).ToContainTextAsync("UTC");
        await tab.Page.ReloadWhenLoadedAsync();

        var expected = TimeZoneInfo.ConvertTimeBySystemTimeZoneId(product.CreatedAt, "UTC", "Asia/Tokyo");
        await Expect(tab.Page.Locator(".facts time").First).ToHaveAttributeAsync("title", $"{expected:dd/MM/yyyy, HH:mm:ss} Asia/Tokyo");
    }

    [Fact]
    public async Task The_first_tab_stop_skips_to_the_content_and_shortcuts_work()
    {
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/products");
        await tab.Page.Keyboard.PressAsync("Tab");
        await Expect(tab.Link("Skip to the content")).ToBeFocusedAsync();
        await tab.Page.Keyboard.PressAsync("Enter");
        await Expect(tab.Page.Locator("#main")).ToBeFocusedAsync();

        await tab.Page.Keyboard.PressAsync("?");
        await Expect(tab.Page.GetByRole(AriaRole.Dialog)).ToBeVisibleAsync();
        await tab.AssertAccessibleAsync();
        await tab.Page.Keyboard.PressAsync("Escape");
        await tab.Page.Keyboard.PressAsync("/");
        await Expect(tab.Page.Locator("main [type=search]")).ToBeFocusedAsync();
        await tab.Page.Locator("#main").FocusAsync();
        await tab.Page.Keyboard.PressAsync("n");
        await Expect(tab.Heading).ToHaveTextAsync("Add product");
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task The_likes_on_an_open_page_are_updated()
    {
        var product = await dashboard.AddAsync(BrowserFixture.Word());
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/products?q={product.Title}");
        var count = tab.Page.Locator($"[data-likes='{product.Id}']");
        await Expect(count).ToHaveTextAsync("0");
        await dashboard.LikeAsync(product, 2);
        await Expect(count).ToHaveTextAsync("2");
        await dashboard.LikeAsync(product, 1);
        await Expect(count).ToHaveTextAsync("3");
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task The_chart_of_likes_works_without_scripts()
    {
        var product = await dashboard.AddAsync(BrowserFixture.Word());
        await dashboard.LikeAsync(product, 41);
        await using var tab = await dashboard.OpenAsync(new TabOptions { Script = false });
        await tab.GoAsync($"/admin/likes?product={product.Id}&days=7");

        await Expect(tab.Page.Locator("svg[role=img]")).ToHaveAttributeAsync("aria-label", "41 likes, by day");
        await Expect(tab.Page.Locator(".bar-fill title")).ToContainTextAsync(": 41");
    }
}

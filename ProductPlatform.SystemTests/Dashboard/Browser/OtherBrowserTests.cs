using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Dashboard.Browser;

/// <summary>Tests older browsers, large fonts, high contrast and printing.</summary>
public sealed class OtherBrowserTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    private const string SeeThrough = """
        selectors => selectors.filter(selector => {
            const { backgroundColor, color } = getComputedStyle(document.querySelector(selector));
            return backgroundColor === 'rgba(0, 0, 0, 0)' || backgroundColor === color;
        })
        """;

    /// <summary>Finds overlapping parts of a list's header.</summary>
    private const string Overlaps = """
        () => {
            const boxes = ['.top', '.list thead th:nth-child(3)'].map(selector => document.querySelector(selector).getBoundingClientRect());
            return boxes.slice(1).filter((box, index) => box.top < boxes[index].bottom - 1).map(box => `${box.top} of ${boxes.map(other => other.bottom)}`);
        }
        """;

    [Theory]
    [InlineData(ColorScheme.Light)]
    [InlineData(ColorScheme.Dark)]
    public async Task The_dashboard_works_in_a_browser_of_2022(ColorScheme scheme)
    {
        for (var number = 0; number < 30; number++)
            await dashboard.AddAsync(BrowserFixture.Word());
        var product = await dashboard.AddAsync(BrowserFixture.Word());
        await using var tab = await dashboard.OpenAsync(new TabOptions { Dark = scheme == ColorScheme.Dark });
        await tab.UseOldBrowserAsync();

        await tab.GoAsync("/admin/products");
        await tab.Page.Locator(".top summary").ClickAsync();
        Assert.Empty(
            await tab.Page.EvaluateAsync<string[]>(
                SeeThrough,
                new[] { "body", ".top", ".top .drop", ".list .bar", "thead th", ".button.primary" }
            )
        );
        await tab.Button(scheme == ColorScheme.Dark ? "Light" : "Dark").ClickAsync();
        await tab.Page.Locator("tbody tr").Nth(29).ScrollIntoViewIfNeededAsync();
        Assert.Empty(await tab.Page.EvaluateAsync<string[]>(Overlaps));
        await tab.Button("Expand sidebar").ClickAsync();
        await Expect(tab.Page.Locator("html")).ToHaveAttributeAsync("data-side", "closed");
        await tab.Page.Keyboard.PressAsync("?");
        await Expect(tab.Page.GetByRole(AriaRole.Dialog)).ToBeVisibleAsync();

        await tab.GoAsync($"/admin/products/{product.Id}");
        await tab.AssertAccessibleAsync();
        await tab.Page.FillAsync("#main [name=title]", $"{product.Title} changed");
        await tab.Page.Keyboard.PressAsync("Control+s");
        await Expect(tab.Message).ToContainTextAsync($"{product.Title} changed");
        tab.AssertNoErrors();
    }

    [Theory]
    [InlineData("/admin")]
    [InlineData("/admin/products")]
    [InlineData("/admin/products/{product}")]
    [InlineData("/admin/users")]
    [InlineData("/admin/changes")]
    [InlineData("/admin/deadletters?queue=main")]
    public async Task Pages_fit_with_a_very_large_font(string path)
    {
        for (var number = 0; number < 30 && path.EndsWith("products", StringComparison.Ordinal); number++)
            await dashboard.AddAsync(BrowserFixture.Word());
        await dashboard.AddDeadLetterAsync("no json");
        await using var tab = await dashboard.OpenAsync(new TabOptions { Width = 1440 });
        await tab.SetFontSizeAsync(24);
        await tab.GoAsync(await dashboard.FillAsync(path));

        Assert.Equal("22.5px", await tab.Page.EvaluateAsync<string>("() => getComputedStyle(document.body).fontSize"));
        await tab.AssertFitsAsync();
        if (!path.EndsWith("products", StringComparison.Ordinal))
            return;
        await tab.Page.Locator("tbody tr").Nth(29).ScrollIntoViewIfNeededAsync();
        await Expect(tab.Page.Locator("thead th").Nth(2)).ToBeInViewportAsync();
        Assert.Empty(await tab.Page.EvaluateAsync<string[]>(Overlaps));
    }

    [Theory]
    [InlineData("/admin/products/{product}")]
    [InlineData("/admin/products/edit")]
    [InlineData("/admin/products/import")]
    [InlineData("/admin/shop")]
    public async Task No_field_is_so_small_that_an_iPhone_zooms_into_it(string path)
    {
        await dashboard.AddAsync(BrowserFixture.Word());
        await using var tab = await dashboard.OpenAsync(new TabOptions { Width = 390, HasTouch = true });
        await tab.GoAsync(await dashboard.FillAsync(path));

        var sizes = await tab
            .Page.Locator("input:visible, select:visible, textarea:visible")
            .EvaluateAllAsync<double[]>("all => all.map(field => parseFloat(getComputedStyle(field).fontSize))");
        Assert.Equal(16, sizes.Min());
        await tab.AssertFitsAsync();
    }

    [Theory]
    [InlineData("/admin/likes", ".segments a")]
    [InlineData("/admin/likes", ".side li > a:not(.add)")]
    [InlineData("/admin/login", ".theme button")]
    public async Task Selected_items_are_visible_in_high_contrast_mode(string path, string choices)
    {
        await using var tab = await dashboard.OpenAsync();
        await tab.Page.EmulateMediaAsync(new() { ForcedColors = ForcedColors.Active });
        await tab.GoAsync(path);

        var highlighted = await tab.Page.EvaluateAsync<string[]>(
            """
            choices => {
                const probe = document.body.appendChild(document.createElement('i'));
                probe.style = 'forced-color-adjust: none; background: Highlight';
                const colourOf = element => getComputedStyle(element).backgroundColor;
                return [...document.querySelectorAll(choices)].filter(choice => colourOf(choice) === colourOf(probe))
                    .map(choice => choice.ariaCurrent ?? choice.ariaPressed);
            }
            """,
            choices
        );
        Assert.Contains(Assert.Single(highlighted), new[] { "true", "page" });
    }

    [Theory]
    [InlineData("/admin/products")]
    [InlineData("/admin/users")]
    [InlineData("/admin/changes")]
    public async Task Printed_lists_keep_the_columns_that_matter_on_paper(string path)
    {
        await dashboard.AddUserInGroupAsync();
        await dashboard.AddAsync($"A title of several words, {BrowserFixture.Word()}");
        await using var tab = await dashboard.OpenAsync(new TabOptions { Dark = true });
        await tab.GoAsync(path);
        var columns = await tab.Page.Locator("thead th:visible:not(.tick, .on-screen)").CountAsync();
        // The size of A4 without margins.
        await tab.Page.SetViewportSizeAsync(718, 1000);
        await tab.Page.EmulateMediaAsync(new() { Media = Media.Print });

        await Expect(tab.Page.Locator("thead th:visible")).ToHaveCountAsync(columns);
        await tab.AssertFitsAsync();
        await Expect(tab.Page.Locator("body")).ToHaveCSSAsync("color", "rgb(24, 33, 43)");
    }
}

using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Dashboard.Browser;

/// <summary>Tests breadcrumbs, recent changes and links to missing items.</summary>
public sealed class OrientationTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    [Theory]
    [InlineData("/admin/products", "A product")]
    [InlineData("/admin/users", "A user")]
    [InlineData("/admin/groups", "A role")]
    public async Task A_missing_item_redirects_to_its_list_with_a_warning(string list, string what)
    {
        await using var tab = await dashboard.OpenAsync(new TabOptions { Script = false });
        await tab.GoAsync($"{list}/999999999");

        Assert.EndsWith(list, tab.Page.Url, StringComparison.Ordinal);
        await Expect(tab.Message).ToHaveTextAsync($"{what} with ID 999999999 doesn't exist. Perhaps it was deleted.");
    }

    [Fact]
    public async Task A_long_title_does_not_hide_the_separators_of_the_breadcrumbs()
    {
        var product = await dashboard.AddAsync(string.Concat(Enumerable.Repeat("Long title ", 15)));
        await using var tab = await dashboard.OpenAsync(new TabOptions { Width = 320 });
        await tab.GoAsync($"/admin/products/{product.Id}/history");
        var crumb = tab.Page.Locator(".trail li").Nth(2);

        Assert.Equal("\"/\"", await crumb.EvaluateAsync<string>("item => getComputedStyle(item, '::after').content"));
        Assert.InRange(
            await crumb.EvaluateAsync<double>("item => item.firstElementChild.getBoundingClientRect().right"),
            1,
            await crumb.EvaluateAsync<double>("item => item.getBoundingClientRect().right - 10")
        );
        Assert.Equal(320, await tab.Page.EvaluateAsync<int>("document.documentElement.scrollWidth"));
    }

    [Fact]
    public async Task The_overview_shows_a_bulk_change_as_one_entry_and_can_show_only_own_changes()
    {
        var word = BrowserFixture.Word();
        var mine = await dashboard.AddAsync(word);
        await dashboard.ChangeAsync(mine, word + " changed", "grace");
        await dashboard.WithAsync<Admin.Data.Products.ProductImporter, object?>(async importer =>
            await importer.ImportAsync(
                [
                    .. Enumerable
                        .Range(1, 12)
                        .Select(number => new Catalogue.ImportedProduct(null, new($"{word} {number}", "/pictures/mug.svg"), 0)),
                ],
                "importer " + word,
                CancellationToken.None
            )
        );
        await using var tab = await dashboard.OpenAsync(new TabOptions { Script = false });
        await tab.GoAsync("/admin");
        await Expect(tab.Page.Locator(".recent li").First).ToContainTextAsync($"12 added · importer {word}");
        await Expect(tab.Page.Locator(".recent li").First).ToContainTextAsync("12 products");
        await Expect(tab.Page.Locator(".recent li").Nth(1)).ToContainTextAsync($"{word} changed");

        await tab.Link("Mine").ClickAsync();
        await Expect(tab.Page.Locator(".recent li").First).ToContainTextAsync($"{word} changed");
        tab.AssertNoErrors();
    }
}

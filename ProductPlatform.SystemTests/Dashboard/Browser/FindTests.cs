using Admin.Data.Products;
using ProductPlatform.Catalogue;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Dashboard.Browser;

/// <summary>Tests the global search.</summary>
public sealed class FindTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    [Fact]
    public async Task The_dashboard_finds_SKU_and_category_but_the_old_route_does_not()
    {
        var content = new ProductContent(BrowserFixture.Word(), "/pictures/mug.svg")
        {
            Details = new() { Sku = BrowserFixture.Word(), Category = BrowserFixture.Word() },
        };
        await dashboard.WithAsync((ProductStore store) => store.CreateAsync(content, 0, "test", default));
        using var http = dashboard.CreateClient("en");

        foreach (var search in (string[])[content.Details.Sku!, content.Details.Category!])
        {
            Assert.Contains(content.Title, await http.GetStringAsync($"/admin/products?q={search}"), StringComparison.Ordinal);
            Assert.Equal("[]", await http.GetStringAsync($"/api/products?search={search}"));
        }
    }

    [Fact]
    public async Task Ctrl_K_opens_the_search_while_typing_elsewhere()
    {
        var product = await dashboard.AddAsync(BrowserFixture.Word());
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/products/add");
        await tab.Page.FocusAsync("[name=title]");
        await tab.Page.Keyboard.PressAsync("Control+k");
        await tab.Page.Keyboard.TypeAsync(product.Title);
        await Expect(tab.Page.Locator(".finder .found a").First).ToContainTextAsync(product.Title);
        await tab.AssertAccessibleAsync();
        await tab.Page.Keyboard.PressAsync("Enter");

        await Expect(tab.Heading).ToHaveTextAsync(product.Title);
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task The_arrow_keys_select_a_result()
    {
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin");
        await tab.Page.Keyboard.PressAsync("Control+k");
        await tab.Page.Keyboard.TypeAsync("failed mes");
        await Expect(tab.Page.Locator(".finder .found a").First).ToHaveTextAsync("Failed messages");
        await tab.Page.Keyboard.PressAsync("ArrowDown");
        await Expect(tab.Page.Locator(".finder .found a").First).ToBeFocusedAsync();
        await tab.Page.Keyboard.PressAsync("Enter");

        await Expect(tab.Heading).ToHaveTextAsync("Failed messages");
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task Without_scripts_the_search_is_a_page()
    {
        var product = await dashboard.AddAsync(BrowserFixture.Word());
        await using var tab = await dashboard.OpenAsync(new TabOptions { Script = false });
        await tab.GoAsync("/admin");
        await tab.Page.Locator(".find").ClickAsync();
        await tab.Page.FillAsync("[name=q]", product.Title);
        await tab.Page.Keyboard.PressAsync("Enter");
        await tab.Page.Locator($".results a[href$='/products/{product.Id}']").ClickAsync();

        await Expect(tab.Heading).ToHaveTextAsync(product.Title);
    }

    [Fact]
    public async Task The_search_returns_only_results_that_the_user_has_permission_to_view()
    {
        var product = await dashboard.AddAsync(BrowserFixture.Word());
        await using var tab = await dashboard.OpenAsync(new TabOptions { Person = "ulla|users.view" });
        await tab.GoAsync($"/admin/search?q={product.Title}");

        await Expect(tab.Page.Locator("[data-results]")).ToContainTextAsync("Nothing found");
    }
}

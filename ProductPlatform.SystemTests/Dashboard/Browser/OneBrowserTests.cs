using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Dashboard.Browser;

/// <summary>Tests the dashboard and the shop on the same host in one browser, as in development.</summary>
public sealed class OneBrowserTests(AccountsFixture accounts) : IAsyncLifetime, IClassFixture<AccountsFixture>
{
    private readonly MainApiFixture _shop = new();

    public Task InitializeAsync() => _shop.InitializeAsync();

    public Task DisposeAsync() => _shop.DisposeAsync();

    [Fact]
    public async Task The_shop_and_the_dashboard_do_not_overwrite_each_others_cookies()
    {
        var (word, first, second) = (BrowserFixture.Word(), BrowserFixture.Word(), BrowserFixture.Word());
        await _shop.AddProductAsync(first);
        await _shop.AddProductAsync(second);
        _shop.Admin.Answer = AdminStub.User(Random.Shared.Next(1, int.MaxValue));
        await using var tab = await accounts.OpenAsSuperuserAsync();
        await tab.GoAsync("/admin/products/add");
        await tab.Page.FillAsync("[name=title]", word);
        await tab.Page.FillAsync("[name=image]", "/pictures/lamp.svg");

        var shop = await tab.Page.Context.NewPageAsync();
        await shop.GotoAsync(_shop.Http.BaseAddress!.ToString());
        await LikeAsync(shop, first);
        await tab.Button("Save").ClickAsync();
        await Expect(tab.Message).ToHaveTextAsync($"The product {word} was added.");
        await LikeAsync(shop, second);

        await shop.ReloadWhenLoadedAsync();
        await tab.GoAsync("/admin");
        await Expect(tab.Heading).ToHaveTextAsync("Overview");
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task All_cookies_of_the_dashboard_have_its_name_and_path()
    {
        await using var tab = await accounts.OpenAsSuperuserAsync();
        await tab.GoAsync("/admin");
        await tab.Page.Locator("[data-menu] summary").ClickAsync();
        await tab.Button("Dark").ClickAsync();
        await tab.Page.ReloadWhenLoadedAsync();
        await Expect(tab.Page.Locator("html")).ToHaveAttributeAsync("data-theme", "dark");

        var cookies = await tab.Page.Context.CookiesAsync();
        Assert.Equal(
            ["antiforgery", "device", "session", "theme", "zone"],
            cookies.Select(cookie => cookie.Name.Split("-admin-")[0]).Order(StringComparer.Ordinal)
        );
        Assert.All(cookies, cookie => Assert.Equal("/admin", cookie.Path));
    }

    private static async Task LikeAsync(IPage shop, string title)
    {
        var form = shop.Locator("li", new PageLocatorOptions { HasText = title });
        await form.GetByRole(AriaRole.Button).ClickAsync();
        await Expect(form.Locator(".message")).ToHaveTextAsync("You like this.");
    }
}

using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Likes.Browser;

/// <summary>Tests how the browser adds the visitor's hearts to a page that is the same for all.</summary>
public sealed class SharedPageTests(StorefrontFixture shop) : IClassFixture<StorefrontFixture>
{
    [Fact]
    public async Task The_hearts_need_no_request_survive_a_cleared_storage_and_end_with_the_cookies()
    {
        await using var tab = await shop.OpenAsync();
        var path = await LikeAsync(tab);
        var heart = tab.Page.Locator(".product .like button");

        await tab.GoAsync(path);
        await Expect(tab.Page.Locator("html")).ToHaveAttributeAsync("data-hearts", "missing");
        await Expect(tab.Link("My likes")).ToHaveTextAsync("1");
        await Expect(heart).ToHaveAttributeAsync("aria-pressed", "true");
        Assert.Equal(0, await tab.Page.EvaluateAsync<int>("performance.getEntriesByName(location.origin + '/hearts').length"));

        await tab.Page.EvaluateAsync("localStorage.clear()");
        await tab.GoAsync(path);
        await Expect(heart).ToHaveAttributeAsync("aria-pressed", "true");

        await tab.Page.Context.ClearCookiesAsync();
        await tab.GoAsync(path);
        await tab.Page.WaitForFunctionAsync("() => localStorage.length === 0");
        await Expect(heart).ToHaveAttributeAsync("aria-pressed", "false");
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task A_visitor_who_turns_off_JavaScript_still_sees_the_hearts()
    {
        await using var scripted = await shop.OpenAsync();
        var path = await LikeAsync(scripted);
        var filled = await scripted
            .Page.Locator(".product .like button svg")
            .EvaluateAsync<string>("heart => getComputedStyle(heart).fill");
        await using var plain = await shop.OpenAsync(new TabOptions { Script = false });
        var cookies = await scripted.Page.Context.CookiesAsync();
        await plain.Page.Context.AddCookiesAsync(
            cookies.Select(cookie => new Cookie
            {
                Name = cookie.Name,
                Value = cookie.Value,
                Domain = cookie.Domain,
                Path = cookie.Path,
            })
        );

        await plain.GoAsync(path);
        await Expect(plain.Page.Locator(".product .like button svg")).ToHaveCSSAsync("fill", filled);

        await plain.GoAsync(path);
        await Expect(plain.Page.Locator(".product .like button")).ToHaveAttributeAsync("aria-pressed", "true");
    }

    /// <summary>Likes a new product, and waits until the browser has its copy of the hearts.</summary>
    private async Task<string> LikeAsync(Tab tab)
    {
        var path = $"/products/{await shop.AddAsync("Mug")}";
        await tab.GoAsync(path);
        await tab.Page.Locator(".product .like button").ClickAsync();
        await tab.Page.WaitForFunctionAsync("() => JSON.parse(localStorage.hearts ?? '{}').stamp");
        return path;
    }
}

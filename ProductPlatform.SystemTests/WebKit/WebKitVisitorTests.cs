using OpenQA.Selenium;

namespace ProductPlatform.SystemTests.WebKit;

/// <summary>Follows a visitor with Safari's engine.</summary>
public sealed class WebKitVisitorTests(MainApiFixture main) : IClassFixture<MainApiFixture>
{
    [Fact]
    public async Task A_visitor_searches_likes_a_product_and_goes_back()
    {
        var word = BrowserFixture.Word();
        var id = await main.AddProductAsync(word, "/pictures/mug.svg");
        await using var browser = await WebKitBrowser.StartAsync(main.Http.BaseAddress!);
        await browser.GoAsync("/");

        await browser.TypeAsync("#q", word + Keys.Enter);
        await browser.ExpectTextAsync("h1", word);
        await browser.ClickAsync($"main a[href*='/products/{id}']");
        await browser.ClickAsync(".product form button");
        await browser.ExpectTextAsync(".product .count", "1 like");

        await browser.BackAsync();
        await browser.ExpectTextAsync("main .count", "1");
        await browser.BackAsync();
        await browser.ExpectValueAsync("#q", "");
        await browser.ExpectReachableAsync(".brand");

        await browser.ClickAsync(".my-likes");
        await browser.ExpectTextAsync("h1", "My likes");
        await browser.ExpectTextAsync("main", word);
    }
}

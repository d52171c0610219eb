using Microsoft.AspNetCore.Http;
using ProductPlatform.TestEnvironment;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Shop.Browser;

/// <summary>Site builders put the owner's HTML into a sandboxed frame. The tabs that it opens inherit the sandbox.</summary>
public sealed class SandboxedSnippetTests(StorefrontFixture storefront) : IClassFixture<StorefrontFixture>
{
    [Theory]
    [InlineData("allow-same-origin allow-forms allow-popups allow-modals allow-scripts allow-pointer-lock", true)]
    [InlineData("allow-same-origin allow-popups allow-scripts", true)]
    [InlineData("allow-same-origin allow-popups allow-forms", true)]
    [InlineData("allow-popups allow-scripts", false)]
    public async Task A_product_opens_with_its_enquiry_and_its_heart(string sandbox, bool hasCookies)
    {
        var word = BrowserFixture.Word();
        await storefront.AddAsync(word, details: new() { Category = word, Link = "mailto:studio@example.org" });
        await using var tab = await storefront.OpenAsync();
        await tab.GoAsync("/");
        var snippet = new Uri(new Uri(tab.Page.Url), $"/embed?category={word}");
        await using var site = await WebhookReceiver.StartAsync();
        site.Status = _ => 200;
        site.Complete = context =>
        {
            context.Response.ContentType = "text/html";
            return context.Response.WriteAsync($"""<iframe sandbox="{sandbox}" src="{snippet}" width="600" height="320"></iframe>""");
        };
        await tab.GoAsync(site.Url);

        var page = await tab.Page.Context.RunAndWaitForPageAsync(() => tab.Page.FrameLocator("iframe").Locator("a").ClickAsync());

        await Expect(page.Locator("h1")).ToHaveTextAsync(word);
        await Expect(page.Locator(".contact bdi")).ToHaveTextAsync("studio@example.org");
        if (hasCookies)
        {
            await Eventually.IsTrueAsync(() => page.EvaluateAsync<bool>("document.readyState === 'complete'"), "the page has loaded");
            await page.ClickAsync(".product .like button");
            await Expect(page.Locator(".product .message")).ToHaveTextAsync("You like this.");
        }

        await page.CloseAsync();
    }
}

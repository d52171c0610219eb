using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.Fixtures.Browser;

/// <summary>Sends a form to the server, and gives the browser a proxy's error instead of the response and its cookies.</summary>
internal static class LostAnswers
{
    internal static async Task PressAsync(IPage page, ILocator button)
    {
        await page.RouteAsync("**/admin/**", LoseAsync);
        await page.RunAndWaitForResponseAsync(() => button.ClickAsync(), response => response.Status == 504);
        await Expect(page.Locator("#timeout, [data-photos] [data-photo-status].errors")).ToBeVisibleAsync();
        await page.UnrouteAsync("**/admin/**");
    }

    private static async Task LoseAsync(IRoute route)
    {
        if (route.Request.Method != "POST")
        {
            await route.FallbackAsync();
            return;
        }

        // Playwright's own client would store the cookies in the browser.
        using var http = new HttpClient(
            new SocketsHttpHandler
            {
                AllowAutoRedirect = false,
                UseCookies = false,
                UseProxy = false,
            }
        );
        using var body = new ByteArrayContent(route.Request.PostDataBuffer!);
        var headers = await route.Request.AllHeadersAsync();
        body.Headers.TryAddWithoutValidation("Content-Type", headers["content-type"]);
        http.DefaultRequestHeaders.Add("Cookie", headers["cookie"]);
        using var response = await http.PostAsync(route.Request.Url, body);
        await route.FulfillAsync(
            new()
            {
                Status = 504,
                ContentType = "text/html",
                Body = "<h1 id='timeout'>Gateway Timeout</h1>",
            }
        );
    }
}

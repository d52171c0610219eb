using Microsoft.Playwright;
using ProductPlatform.Catalogue;

namespace ProductPlatform.SystemTests.Insights.Browser;

/// <summary>Tests what the shop's pages report.</summary>
public sealed class VisitScriptTests(StorefrontFixture shop) : IClassFixture<StorefrontFixture>
{
    /// <summary>Records each report at once in the storage of the tab, so that a missing one needs no waiting.</summary>
    private const string RecordReports = """
        const send = fetch;
        window.fetch = (address, options) => {
            if (String(address).endsWith('/visits')) sessionStorage.reports = `${sessionStorage.reports ?? ''}${options.body} ${options.credentials}\n`;
            return send(address, options);
        };
        """;

    [Fact]
    public async Task A_search_a_view_and_a_click_are_reported_once_and_without_cookies()
    {
        await shop.SetIdentityAsync(ShopIdentity.Default with { CountsVisits = true });
        var mug = await shop.AddAsync("Blue mug", details: new() { Link = "https://shop.example/mug" });
        await using var tab = await shop.OpenAsync();
        await tab.AddInitScriptAsync(RecordReports);
        await tab.Page.RouteAsync("https://shop.example/**", route =>
            route.FulfillAsync(new() { ContentType = "text/html", Body = "Sold here" })
        );

        await tab.GoAsync("/?q=zzzz&utm_source=Market+flyer");
        await tab.GoAsync("/?q=mugs&ref=letter");
        await tab.Page.GotoAsync("/?q=mug", new() { Referer = "http://social.example/posts/1" });
        await tab.Page.Locator(".sort summary").ClickAsync();
        await FollowAsync(tab.Link("Most liked"), "/?q=mug&sort=likes");
        await FollowAsync(tab.Link("Blue mug"), $"/products/{mug}");
        await tab.Page.ReloadWhenLoadedAsync();
        await tab.Page.GoBackWhenLoadedAsync();
        await tab.Page.GoForwardWhenLoadedAsync();
        var answer = await tab.Page.RunAndWaitForRequestAsync(() => FollowAsync(tab.Link("Buy"), "https://shop.example/mug"), "**/visits");
        await tab.Page.GoBackWhenLoadedAsync();

        Assert.Equal("POST", answer.Method);
        Assert.Equal(
            [
                """{"arrival":"","campaign":"Market flyer"} omit""",
                """{"search":"zzzz","found":false} omit""",
                """{"arrival":"","campaign":"letter"} omit""",
                """{"search":"mugs","found":false,"similar":true} omit""",
                """{"arrival":"social.example"} omit""",
                """{"search":"mug","found":true} omit""",
                $$"""{"view":{{mug}}} omit""",
                $$"""{"click":{{mug}}} omit""",
            ],
            (await tab.Page.EvaluateAsync<string>("sessionStorage.reports")).Trim().Split('\n')
        );
        Assert.Empty(await tab.Page.Context.CookiesAsync());

        async Task FollowAsync(ILocator link, string address)
        {
            await link.ClickAsync();
            await Assertions.Expect(tab.Page).ToHaveURLAsync(address);
            await tab.WaitForLoadAsync();
        }
    }

    [Fact]
    public async Task Staff_leave_out_the_tab_of_a_link_from_the_dashboard_or_their_whole_browser()
    {
        await shop.SetIdentityAsync(ShopIdentity.Default with { CountsVisits = true });
        var vase = $"/products/{await shop.AddAsync("Vase")}";
        await using var tab = await shop.OpenAsync();
        await tab.AddInitScriptAsync(RecordReports);

        await tab.GoAsync(vase + "#own-visit");
        await Assertions.Expect(tab.Page).ToHaveURLAsync(vase);
        await tab.GoAsync("/own-visits");
        await tab.Field("Don’t count this browser").CheckAsync();
        await tab.AssertAccessibleAsync();
        await tab.Page.EvaluateAsync("sessionStorage.removeItem('own-visit')");
        await tab.GoAsync(vase);
        await tab.GoAsync("/own-visits");
        Assert.Null(await tab.Page.EvaluateAsync<string?>("sessionStorage.reports"));

        await tab.Field("Don’t count this browser").UncheckAsync();
        await tab.GoAsync(vase);
        Assert.Contains("view", await tab.Page.EvaluateAsync<string>("sessionStorage.reports"), StringComparison.Ordinal);
    }
}

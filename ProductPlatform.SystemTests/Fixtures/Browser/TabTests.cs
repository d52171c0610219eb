using Microsoft.Playwright;
using Xunit.Sdk;

namespace ProductPlatform.SystemTests.Fixtures.Browser;

/// <summary>Tests which errors a tab reports to the other browser tests.</summary>
public sealed class TabTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    private const string MissingFile = "/admin/a-picture-with-a-long-name-that-the-dashboard-does-not-have.png";

    [Fact]
    public async Task An_error_is_reported_with_its_whole_address()
    {
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin");

        await RequestMissingFileAsync(tab);

        Assert.Matches($"console: .*404.*{MissingFile}", Assert.Throws<TrueException>(tab.AssertNoErrors).Message);
    }

    [Fact]
    public async Task An_error_between_two_tests_does_not_reach_the_second_one()
    {
        await using var tab = await dashboard.OpenAsync();
        Assert.True(await tab.TryResetAsync("/admin/icon.svg"));

        await RequestMissingFileAsync(tab);
        await tab.GoAsync("/admin/login");

        tab.AssertNoErrors();
    }

    private static Task<IConsoleMessage> RequestMissingFileAsync(Tab tab) =>
        tab.Page.RunAndWaitForConsoleMessageAsync(() => tab.Page.EvaluateAsync("path => { new Image().src = path; }", MissingFile));
}

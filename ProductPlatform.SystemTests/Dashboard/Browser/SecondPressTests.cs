using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Dashboard.Browser;

/// <summary>Tests that a form is sent once for several presses, and that its buttons work again afterwards.</summary>
public sealed class SecondPressTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    /// <summary>Returns the buttons that have sent the form. The server never answers.</summary>
    private const string PressThreeTimes = """
        async () => {
            const sent = [];
            addEventListener('submit', event => event.defaultPrevented || sent.push(event.submitter.value));
            const [list, stay] = document.querySelectorAll('.actions [name=then]');
            const started = new Promise(resolve => navigation.addEventListener('navigate', resolve));
            list.click();
            await started;
            stay.click();
            const stopped = new Promise(resolve => navigation.addEventListener('navigateerror', resolve));
            await new Promise(resolve => setTimeout(resolve));
            stop();
            await stopped;
            list.click();
            return sent;
        }
        """;

    [Fact]
    public async Task A_press_is_ignored_while_the_form_is_being_sent_and_counts_after_a_stop()
    {
        var product = await dashboard.AddAsync(BrowserFixture.Word());
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/products/{product.Id}");
        await tab.Page.RouteAsync($"**/admin/products/{product.Id}", _ => Task.CompletedTask);

        Assert.Equal(["list", "list"], await tab.Page.EvaluateAsync<string[]>(PressThreeTimes));
    }

    [Fact]
    public async Task A_form_can_be_sent_after_its_download()
    {
        var word = BrowserFixture.Word();
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/products/import");
        await tab.Page.FillAsync("textarea", $"Title,Price\n{word} pan,30\n,40\n");
        await tab.Button("Preview").ClickAsync();
        await Expect(tab.Button("Import 1 product")).ToBeVisibleAsync();
        await tab.WaitForLoadAsync();

        await tab.Page.RunAndWaitForDownloadAsync(() => tab.Button("Download skipped rows").ClickAsync());
        await tab.Button("Import 1 product").ClickAsync();

        await Expect(tab.Message.First).ToContainTextAsync("1 product added");
    }
}

using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.OpenApi.Browser;

/// <summary>Tests the page of the API description in Development.</summary>
public sealed class ApiPageTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private static readonly string[] OthersServices = ["Ask AI", "Generate SDK", "Share", "Deploy", "Developer Tools", "Open API Client"];

    [Fact]
    public async Task The_page_has_a_field_for_the_token_and_no_external_services()
    {
        await using var tab = await browser.OpenAsync();
        await tab.GoAsync("/scalar/");

        await Expect(tab.Page.GetByText("Authentication").First).ToBeVisibleAsync();
        await Expect(tab.Page.GetByPlaceholder("Token")).ToBeVisibleAsync();
        await Expect(tab.Page.GetByText("Create a product").First).ToBeVisibleAsync();
        foreach (var offer in OthersServices)
            await Expect(tab.Page.GetByText(offer, new PageGetByTextOptions { Exact = true })).ToHaveCountAsync(0);
        tab.AssertNoErrors();
    }
}

using System.Text.RegularExpressions;
using Microsoft.Playwright;
using ProductPlatform.TestEnvironment;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.OneServer;

/// <summary>The owner's browser. It trusts only the authority of the test network, and ignores no certificate error.</summary>
internal sealed partial class Owner(IPlaywright playwright, IBrowser browser, IPage page) : IAsyncDisposable
{
    internal const string Password = "Kettle-on-the-stove-7";

    /// <summary>Opens the link that <c>install</c> has printed, and chooses a password.</summary>
    public static async Task<Owner> SignInAsync(string installOutput)
    {
        var link = installOutput.Split('\n')[^1];
        Assert.StartsWith($"{TestNetwork.Dashboard}admin/welcome?key=", link, StringComparison.Ordinal);

        var playwright = await Playwright.CreateAsync();
        var browser = await playwright.Chromium.LaunchAsync(
            new BrowserTypeLaunchOptions
            {
                ExecutablePath = Requires.Chromium(),
                Env = new Dictionary<string, string> { ["HOME"] = Path.Combine(TestNetwork.Folder, "browser") },
            }
        );
        var page = await browser.NewPageAsync(new BrowserNewPageOptions { BaseURL = TestNetwork.Dashboard.ToString(), Locale = "en-GB" });
        page.SetDefaultTimeout((float)TestHost.Timeout.TotalMilliseconds);
        SetDefaultExpectTimeout((float)Eventually.Timeout.TotalMilliseconds * 2);
        await page.GotoAsync(link);
        foreach (var field in await page.Locator("input[type=password]").AllAsync())
            await field.FillAsync(Password);
        await page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { Name = "Save and sign in" }).ClickAsync();
        await Expect(page).ToHaveURLAsync("/admin");
        return new Owner(playwright, browser, page);
    }

    /// <summary>Adds the product that <see cref="ShownProduct"/> looks for.</summary>
    public async Task<ShownProduct> AddProductAsync(byte[] photo)
    {
        await page.GotoAsync("/admin/products/add");
        await page.FillAsync("[name=title]", ShownProduct.Title);
        await page.SetInputFilesAsync(
            "#id_photos",
            new FilePayload
            {
                Name = "vase.jpg",
                MimeType = "image/jpeg",
                Buffer = photo,
            }
        );
        await Expect(page.Locator("[name=image]")).ToHaveValueAsync(Uploaded());
        await page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { Name = "Save", Exact = true }).ClickAsync();
        await Expect(page.GetByText($"The product {ShownProduct.Title} was added.")).ToBeVisibleAsync();

        using var client = new Visitor(TestNetwork.Dashboard);
        return await ShownProduct.FindAsync(client, TestNetwork.Shop);
    }

    public async Task<string> ReadOverviewAsync()
    {
        await page.GotoAsync("/admin");
        return await page.Locator("main").InnerTextAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await browser.DisposeAsync();
        playwright.Dispose();
    }

    [GeneratedRegex(@"^https://shop\.test/pictures/\w+\.webp$")]
    private static partial Regex Uploaded();
}

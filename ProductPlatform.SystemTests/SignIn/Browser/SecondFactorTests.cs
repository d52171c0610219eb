using ProductPlatform.TestEnvironment;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.SignIn.Browser;

public sealed class SecondFactorTests(AccountsFixture accounts) : IClassFixture<AccountsFixture>
{
    [Fact]
    public async Task A_user_sets_up_an_app_on_a_phone_and_signs_in_with_it_and_with_a_recovery_code()
    {
        var user = await accounts.Dashboard.AddUserAsync();
        await using var phone = await accounts.OpenAsync(user);
        await phone.Page.SetViewportSizeAsync(390, TabOptions.Height);
        await phone.GoAsync("/admin/account");
        await phone.Link("Set up").ClickAsync();
        await AssertUsableAsync(phone, "Set up two-factor authentication");
        await Expect(phone.Page.Locator(".qr-code svg")).ToBeVisibleAsync();
        var key = (await phone.Page.InnerTextAsync("#key")).Replace(" ", "", StringComparison.Ordinal);
        await Expect(phone.Link("Open an app on this device"))
            .ToHaveAttributeAsync(
                "href",
                $"otpauth://totp/ProductPlatform:{user.UserName}%20%28127.0.0.1%29?secret={key}&issuer=ProductPlatform"
            );
        var app = new AuthenticatorApp(key);
        await phone.Field("Code from the app").FillAsync(app.NextCode());
        await phone.Field("Current password").FillAsync(TestPassword.Text);
        await phone.Button("Turn on").ClickAsync();

        await AssertUsableAsync(phone, "Save your recovery codes");
        var codes = await phone.Page.InnerTextAsync("#recovery-codes");
        var download = await phone.Page.RunAndWaitForDownloadAsync(() => phone.Link("Download").ClickAsync());
        Assert.Contains(codes, await File.ReadAllTextAsync(await download.PathAsync()), StringComparison.Ordinal);
        await phone.Link("I have saved them").ClickAsync();
        await AssertUsableAsync(phone, "My account");

        await phone.Page.Context.ClearCookiesAsync();
        await phone.SignInAsync(user.UserName!, TestPassword.Text);
        await AssertUsableAsync(phone, "Two-factor authentication");
        await Expect(phone.Field("Code from the app")).ToHaveAttributeAsync("autocomplete", "one-time-code");
        await phone.Field("Code from the app").FillAsync(app.NextCode());
        await phone.Button("Sign in").ClickAsync();
        await Expect(phone.Heading).ToHaveTextAsync("Overview");
        phone.AssertNoErrors();

        await using var withoutScript = await accounts.OpenAsync(script: false);
        await withoutScript.SignInAsync(user.UserName!, TestPassword.Text);
        await withoutScript.Link("Use a recovery code").ClickAsync();
        await withoutScript.Field("Recovery code").FillAsync(codes.Split('\n')[0]);
        await withoutScript.Button("Sign in").ClickAsync();
        await Expect(withoutScript.Message).ToContainTextAsync("You have 9 recovery codes left.");
    }

    private static async Task AssertUsableAsync(Tab tab, string heading)
    {
        await Expect(tab.Heading).ToHaveTextAsync(heading);
        await tab.AssertAccessibleAsync();
        await tab.AssertFitsAsync();
    }
}

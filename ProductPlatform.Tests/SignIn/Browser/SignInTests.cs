using ProductPlatform.TestEnvironment;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.Tests.SignIn.Browser;

public sealed class SignInTests(AccountsFixture accounts) : IClassFixture<AccountsFixture>
{
    private const string Refusal = "Wrong user name or password." + " After 5 failed attempts, wait 15 minutes.";

    [Fact]
    public async Task Users_sign_in_to_the_requested_page_and_can_sign_out()
    {
        var user = await accounts.Dashboard.AddUserAsync(null, "products.view");
        await using var tab = await accounts.OpenAsync(script: false);
        await tab.GoAsync("/admin/products?likes=0");
        await tab.SignInAsync(user.UserName!, TestPassword.Text);
        await Expect(tab.Heading).ToHaveTextAsync("Products");
        await Expect(tab.Page.Locator("[name=likes]")).ToHaveValueAsync("0");

        await tab.Page.Locator(".top summary").ClickAsync();
        await tab.Button("Sign out").ClickAsync();
        await Expect(tab.Message).ToHaveTextAsync("You are signed out.");
        await tab.AssertSignedOutAsync();
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task A_sign_in_form_works_after_signing_in_in_another_tab()
    {
        var user = await accounts.Dashboard.AddUserAsync();
        await using var tab = await accounts.OpenAsync();
        await tab.GoAsync("/admin/login");
        var second = await tab.Page.Context.NewPageAsync();
        await second.GotoAsync("/admin/login");
        await tab.SignInAsync(user.UserName!, TestPassword.Text);
        await Expect(tab.Heading).ToHaveTextAsync("Overview");

        await second.FillAsync("[name=username]", "anyone");
        await second.FillAsync("[name=password]", "anything");
        await second.Locator("button.primary").ClickAsync();
        await Expect(second.Locator("h1")).ToHaveTextAsync("Overview");
    }

    [Fact]
    public async Task After_five_failures_the_account_is_locked_and_other_accounts_are_not()
    {
        var user = await accounts.Dashboard.AddUserAsync();
        await using var tab = await accounts.OpenAsync(script: false);
        for (var failure = 0; failure < 5; failure++)
        {
            await tab.SignInAsync(user.UserName!, "wrong");
            await Expect(tab.Message).ToHaveTextAsync(Refusal);
        }

        await tab.SignInAsync(user.UserName!, TestPassword.Text);
        await Expect(tab.Message).ToHaveTextAsync(Refusal);

        await tab.SignInAsync((await accounts.Dashboard.AddUserAsync()).UserName!, TestPassword.Text);
        await Expect(tab.Heading).ToHaveTextAsync("Overview");
    }

    [Fact]
    public async Task A_user_without_permissions_gets_an_explanation()
    {
        await using var tab = await accounts.OpenWithAsync();
        await tab.GoAsync("/admin");

        await Expect(tab.Page.Locator(".empty")).ToContainTextAsync("you have no permission to view or change anything");
        await Expect(tab.Page.Locator(".side li")).ToHaveCountAsync(0);
        await tab.AssertAccessibleAsync();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_theme_that_was_selected_before_signing_in_is_kept(bool script)
    {
        var user = await accounts.Dashboard.AddUserAsync();
        await using var tab = await accounts.OpenAsync(script);
        await tab.GoAsync("/admin/login?next=%2Fadmin%2Fpassword");
        await tab.Button("Dark").ClickAsync();
        await Expect(tab.Page.Locator("html")).ToHaveAttributeAsync("data-theme", "dark");
        await tab.SignInAsync(user.UserName!, TestPassword.Text);

        await Expect(tab.Heading).ToHaveTextAsync("Change password");
        await Expect(tab.Page.Locator("html")).ToHaveAttributeAsync("data-theme", "dark");
        tab.AssertNoErrors();
    }
}

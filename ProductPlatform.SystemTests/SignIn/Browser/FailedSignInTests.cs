using ProductPlatform.TestEnvironment;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.SignIn.Browser;

/// <summary>Tests that the sign-in page reveals nothing about an account.</summary>
public sealed class FailedSignInTests(AccountsFixture accounts) : IClassFixture<AccountsFixture>
{
    private const string Refusal = "Wrong user name or password." + " After 5 failed attempts, wait 15 minutes.";

    [Theory]
    [InlineData("a wrong password")]
    [InlineData("an unknown name")]
    [InlineData("no staff")]
    [InlineData("not active")]
    [InlineData("nothing at all")]
    public async Task Every_failed_sign_in_has_the_same_message(string what)
    {
        var user = await accounts.Dashboard.AddUserAsync(user =>
            (user.IsStaff, user.IsActive) = (what != "no staff", what != "not active")
        );
        var (name, password) = what switch
        {
            "a wrong password" => (user.UserName!, "wrong"),
            "an unknown name" => ("unknown-name", TestPassword.Text),
            "nothing at all" => ("", ""),
            _ => (user.UserName!, TestPassword.Text),
        };
        await using var tab = await accounts.OpenAsync();
        await tab.SignInAsync(name, password);

        await Expect(tab.Message).ToHaveTextAsync(Refusal);
        await Expect(tab.Page.Locator("[name=username]")).ToHaveValueAsync(name);
        await Expect(tab.Page.Locator("[name=password]")).ToHaveValueAsync("");
        await tab.AssertAccessibleAsync();
        tab.AssertNoErrors();
    }
}

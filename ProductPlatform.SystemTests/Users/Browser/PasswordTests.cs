using ProductPlatform.TestEnvironment;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Users.Browser;

public sealed class PasswordTests(AccountsFixture accounts) : IClassFixture<AccountsFixture>
{
    private const string Next = "Another-long-1-for-tests";

    [Fact]
    public async Task Changing_the_password_ends_all_other_sessions()
    {
        var user = await accounts.Dashboard.AddUserAsync();
        await using var here = await accounts.OpenAsync(user, script: false);
        await using var elsewhere = await accounts.OpenAsync(user, script: false);
        await here.GoAsync("/admin");
        await here.Page.Locator(".top summary").ClickAsync();
        await here.Link("My account").ClickAsync();
        await here.Link("Change password").ClickAsync();
        await FillAsync(here, TestPassword.Text, Next, Next);

        await Expect(here.Message).ToHaveTextAsync("Your password was changed. Your other sessions have ended.");
        await Expect(here.Heading).ToHaveTextAsync("Overview");
        await elsewhere.AssertSignedOutAsync();
        await elsewhere.SignInAsync(user.UserName!, Next);
        await Expect(elsewhere.Heading).ToHaveTextAsync("Overview");
        here.AssertNoErrors();
    }

    [Theory]
    [InlineData("wrong", Next, Next, "Your current password was entered incorrectly. Please enter it again.")]
    [InlineData(TestPassword.Text, Next, "something else", "The two passwords are different.")]
    [InlineData(TestPassword.Text, "83920175548", "83920175548", "This password is entirely numeric.")]
    public async Task Errors_are_shown_beside_their_fields_and_passwords_are_not_returned(
        string current,
        string next,
        string again,
        string error
    )
    {
        var user = await accounts.Dashboard.AddUserAsync();
        await using var tab = await accounts.OpenAsync(user);
        await tab.GoAsync("/admin/password");
        await FillAsync(tab, current, next, again);

        await Expect(tab.Page.Locator(".field .errors")).ToHaveTextAsync(error);
        foreach (var field in await tab.Page.Locator("main [type=password]").AllAsync())
            await Expect(field).ToHaveValueAsync("");
        await tab.AssertAccessibleAsync();
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task Setting_the_password_of_another_user_ends_their_sessions()
    {
        var user = await accounts.Dashboard.AddUserAsync();
        await using var theirs = await accounts.OpenAsync(user);
        await using var tab = await accounts.OpenAsSuperuserAsync();
        await tab.GoAsync($"/admin/users/{user.Id}");
        await tab.Link("Set a password").ClickAsync();
        await tab.Page.FillAsync("[name=password]", Next);
        await tab.Page.FillAsync("[name=again]", Next);
        await tab.AssertAccessibleAsync();
        await tab.Button("Set the password").ClickAsync();

        await Expect(tab.Message).ToHaveTextAsync($"The password of {user.UserName} was set.");
        await theirs.AssertSignedOutAsync();
        await theirs.SignInAsync(user.UserName!, Next);
        await Expect(theirs.Heading).ToHaveTextAsync("Overview");
    }

    private static async Task FillAsync(Tab tab, string current, string next, string again)
    {
        await tab.Page.FillAsync("[name=current]", current);
        await tab.Page.FillAsync("[name=password]", next);
        await tab.Page.FillAsync("[name=again]", again);
        await tab.Button("Change my password").ClickAsync();
    }
}

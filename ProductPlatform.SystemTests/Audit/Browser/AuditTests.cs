using ProductPlatform.TestEnvironment;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Audit.Browser;

public sealed class AuditTests(AccountsFixture accounts) : IClassFixture<AccountsFixture>
{
    [Fact]
    public async Task A_rejected_sign_in_can_be_filtered_by_user_and_kind()
    {
        var user = await accounts.Dashboard.AddUserAsync(null, "audit.view");
        await using var tab = await accounts.OpenAsync(script: false);
        await tab.SignInAsync(user.UserName!, "wrong");
        await Expect(tab.Message).ToBeVisibleAsync();
        await tab.SignInAsync(user.UserName!, TestPassword.Text);
        await Expect(tab.Heading).ToHaveTextAsync("Overview");
        await tab.GoAsync("/admin/changes");
        await tab.Page.FillAsync("[name=q]", user.UserName!);
        await tab.Button("Search").ClickAsync();
        await Expect(tab.Page.Locator("tbody .badge")).ToHaveTextAsync(["Signed in", "Sign in refused"]);

        await tab.Page.SelectOptionAsync("[name=kind]", "SignInRefused");
        await tab.Button("Search").ClickAsync();
        await Expect(tab.Page.Locator("tbody tr")).ToHaveTextAsync(new System.Text.RegularExpressions.Regex("wrong password"));
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task A_permission_change_shows_added_and_removed_permissions()
    {
        var user = await accounts.Dashboard.AddUserAsync(null, "products.view");
        await using var tab = await accounts.OpenAsSuperuserAsync();
        await tab.GoAsync($"/admin/users/{user.Id}");
        await tab.Field("Can view product").UncheckAsync();
        await tab.Field("Can view all changes").CheckAsync();
        await tab.Button("Save").ClickAsync();
        await Expect(tab.Message).ToBeVisibleAsync();
        await tab.GoAsync($"/admin/changes?q={user.UserName}&kind=UserChanged");

        await Expect(tab.Page.Locator("tbody tr")).ToContainTextAsync("+Can view all changes, -Can view product");
    }
}

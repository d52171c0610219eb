using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Users.Browser;

/// <summary>Tests the page of the user's own account, and unlocking an account.</summary>
public sealed class MyAccountTests(AccountsFixture accounts) : IClassFixture<AccountsFixture>
{
    [Fact]
    public async Task Users_without_permissions_can_view_and_end_their_sessions()
    {
        var user = await accounts.Dashboard.AddUserAsync();
        await using var here = await accounts.OpenAsync(user, script: false);
        await using var elsewhere = await accounts.OpenAsync(user, script: false);
        await here.GoAsync("/admin/account");
        await Expect(here.Page.Locator("[aria-labelledby=sessions] dl")).ToHaveCountAsync(2);
        await here.Button("End this session").ClickAsync();

        await Expect(here.Message).ToHaveTextAsync("The session was ended.");
        await Expect(here.Page.Locator("[aria-labelledby=sessions] dl")).ToHaveCountAsync(1);
        await elsewhere.AssertSignedOutAsync();
        here.AssertNoErrors();
    }

    [Fact]
    public async Task All_other_sessions_can_be_ended_at_once()
    {
        var user = await accounts.Dashboard.AddUserAsync();
        await using var here = await accounts.OpenAsync(user);
        await using var second = await accounts.OpenAsync(user);
        await using var third = await accounts.OpenAsync(user);
        await using var other = await accounts.OpenAsync(await accounts.Dashboard.AddUserAsync());
        await here.GoAsync("/admin/account");
        await Expect(here.Page.Locator("[aria-labelledby=sessions] dl")).ToHaveCountAsync(3);
        await here.Button("End all other sessions").ClickAsync();

        await Expect(here.Message).ToHaveTextAsync("2 sessions were ended.");
        await Expect(here.Page.Locator("[aria-labelledby=sessions] dl")).ToHaveCountAsync(1);
        await Expect(here.Button("End all other sessions")).ToHaveCountAsync(0);
        await second.AssertSignedOutAsync();
        await third.AssertSignedOutAsync();
        await other.GoAsync("/admin");
        await Expect(other.Heading).ToHaveTextAsync("Overview");
        here.AssertNoErrors();
    }

    [Fact]
    public async Task The_time_zone_can_be_selected()
    {
        var user = await accounts.Dashboard.AddUserAsync();
        await using var tab = await accounts.OpenAsync(user);
        await tab.GoAsync("/admin/account");
        await tab.Field("Time zone").SelectOptionAsync("Asia/Tokyo");
        await tab.Button("Save preferences").ClickAsync();

        await Expect(tab.Message).ToHaveTextAsync("Your settings were saved.");
        var joined = TimeZoneInfo.ConvertTimeBySystemTimeZoneId(
            (await accounts.Dashboard.ReadAsync(user.Id)).DateJoined,
            "UTC",
            "Asia/Tokyo"
        );
        await Expect(tab.Page.Locator("[aria-labelledby=profile] time")).ToHaveTextAsync($"{joined:dd/MM/yyyy, HH:mm}");
        // A script stores the browser's time zone on each page. It doesn't replace the selected one.
        await tab.Page.ReloadWhenLoadedAsync();
        await Expect(tab.Field("Time zone")).ToHaveValueAsync("Asia/Tokyo");
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task The_language_can_be_selected()
    {
        await using var tab = await accounts.OpenAsync(await accounts.Dashboard.AddUserAsync(), script: false);
        await tab.GoAsync("/admin/account");
        await tab.Field("Language").SelectOptionAsync("Deutsch");
        await tab.Button("Save preferences").ClickAsync();
        await Expect(tab.Message).ToHaveTextAsync("Ihre Einstellungen wurden gespeichert.");
        await Expect(tab.Heading).ToHaveTextAsync("Mein Konto");
        await Expect(tab.Field("Sprache")).ToHaveValueAsync("de");
        await tab.Field("Sprache").SelectOptionAsync("");
        await tab.Button("Einstellungen speichern").ClickAsync();

        await Expect(tab.Heading).ToHaveTextAsync("My account");
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task The_page_shows_the_theme_that_was_selected_in_the_menu()
    {
        await using var tab = await accounts.OpenAsync(await accounts.Dashboard.AddUserAsync());
        await tab.GoAsync("/admin/account");
        await tab.Page.Locator(".top summary").ClickAsync();
        await tab.Page.Locator(".top [value=dark]").ClickAsync();

        await Expect(tab.Page.Locator("main [value=dark]")).ToHaveAttributeAsync("aria-pressed", "true");
        await Expect(tab.Page.Locator("main [value=auto]")).ToHaveAttributeAsync("aria-pressed", "false");
        await tab.AssertAccessibleAsync();
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task A_user_cannot_end_the_session_of_another_user()
    {
        var other = await accounts.Dashboard.AddUserAsync();
        await using var theirs = await accounts.OpenAsync(other);
        var session = await accounts.Dashboard.QueryAsync(db =>
            Task.FromResult(db.Sessions.Where(open => open.UserId == other.Id).Select(open => open.Id).Single())
        );
        await using var tab = await accounts.OpenAsync(await accounts.Dashboard.AddUserAsync());
        await using var mine = await accounts.OpenAsync(await accounts.Dashboard.AddUserAsync());
        await tab.GoAsync("/admin/account");
        var form = await tab.Page.Locator("main form input[name=__RequestVerificationToken]").First.InputValueAsync();
        var answer = await tab.Http.PostAsync(
            new Uri(new Uri(tab.Page.Url), "/admin/account?handler=Revoke").ToString(),
            new() { Form = tab.Http.CreateFormData().Set("session", session).Set("__RequestVerificationToken", form) }
        );

        Assert.Contains("That session has already ended.", await answer.TextAsync(), StringComparison.Ordinal);
        await theirs.GoAsync("/admin");
        await Expect(theirs.Heading).ToHaveTextAsync("Overview");
    }

    [Fact]
    public async Task A_locked_account_is_shown_and_can_be_unlocked()
    {
        var user = await accounts.Dashboard.AddUserAsync();
        await using var locked = await accounts.OpenAsync();
        for (var failure = 0; failure < 5; failure++)
            await locked.SignInAsync(user.UserName!, "wrong");
        await Expect(locked.Message).ToContainTextAsync("wait 15 minutes");

        await using var tab = await accounts.OpenAsSuperuserAsync();
        await tab.GoAsync($"/admin/users/{user.Id}");
        await Expect(tab.Page.Locator("aside")).ToContainTextAsync("locked");
        await tab.Button("Unlock").ClickAsync();
        await Expect(tab.Message).ToHaveTextAsync("The user can sign in again.");
        await Expect(tab.Page.Locator("aside")).ToContainTextAsync("No failed sign-ins");

        await locked.SignInAsync(user.UserName!, ProductPlatform.TestEnvironment.TestPassword.Text);
        await Expect(locked.Heading).ToHaveTextAsync("Overview");
    }

    [Fact]
    public async Task Permissions_of_a_group_are_shown_with_its_name()
    {
        var group = await accounts.AddGroupAsync("products.view");
        var user = await accounts.Dashboard.AddUserAsync();
        await accounts.Dashboard.QueryAsync(async db =>
        {
            var member = db.Users.Single(found => found.Id == user.Id);
            member.Groups.Add(db.Groups.Single(found => found.Id == group.Id));
            return await db.SaveChangesAsync();
        });
        await using var tab = await accounts.OpenAsSuperuserAsync();
        await tab.GoAsync($"/admin/users/{user.Id}");

        await Expect(tab.Page.Locator(".matrix .inherited")).ToHaveCountAsync(1);
        await Expect(tab.Page.Locator(".matrix .inherited")).ToContainTextAsync($"by {group.Name}");
        await Expect(tab.Page.Locator(".matrix .inherited input")).Not.ToBeCheckedAsync();
        await tab.AssertAccessibleAsync();
    }
}

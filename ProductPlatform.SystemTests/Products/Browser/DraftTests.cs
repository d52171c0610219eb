using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Products.Browser;

/// <summary>Tests that the values of a form are restored if it could not be saved.</summary>
public sealed class DraftTests(AccountsFixture accounts) : IClassFixture<AccountsFixture>
{
    /// <summary>The response of a proxy when no server is available.</summary>
    private static readonly Microsoft.Playwright.RouteFulfillOptions Unavailable = new()
    {
        Status = 503,
        ContentType = "text/html",
        Body = "<h1>Unavailable</h1>",
    };

    private const string Restored = "This is what you typed before. It is not saved yet.";

    private readonly string _title = BrowserFixture.Word();

    [Fact]
    public async Task The_values_are_restored_after_the_session_expired_and_the_user_signed_in_again()
    {
        await using var tab = await SaveAfterSessionAsync();

        await Expect(tab.Message).ToContainTextAsync(Restored);
        await Expect(tab.Page.Locator("[name=title]")).ToHaveValueAsync(_title);
        await tab.Button("Save").ClickAsync();
        await Expect(tab.Message).ToHaveTextAsync($"The product {_title} was added.");
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task A_form_with_an_expired_token_keeps_its_values_and_shows_that_it_is_not_saved()
    {
        await using var tab = await accounts.OpenAsSuperuserAsync();
        await TypeAsync(tab);
        await tab.Page.EvaluateAsync("document.querySelector('[data-guard] [name=__RequestVerificationToken]').value = 'outdated'");
        await tab.Button("Save").ClickAsync();

        await Expect(tab.Message.First).ToHaveTextAsync("The form was open for too long. Nothing was saved.");
        await Expect(tab.Message.Last).ToContainTextAsync(Restored);
        await Expect(tab.Page.Locator("[name=title]")).ToHaveValueAsync(_title);
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task The_values_are_restored_after_a_network_error_and_a_reload()
    {
        await using var tab = await accounts.OpenAsSuperuserAsync();
        await TypeAsync(tab);
        await tab.Page.RouteAsync("**/admin/products/add", route => route.FulfillAsync(Unavailable));
        await tab.Button("Save").ClickAsync();
        await Expect(tab.Heading).ToHaveTextAsync("Unavailable");
        await tab.Page.UnrouteAsync("**/admin/products/add");
        await tab.GoAsync("/admin/products/add");

        await Expect(tab.Message).ToContainTextAsync("Saving it wasn’t confirmed");
        await Expect(tab.Page.Locator("[name=title]")).ToHaveValueAsync(_title);
        await tab.Button("Discard 2 changes").ClickAsync();
        await Expect(tab.Page.Locator("[name=title]")).ToHaveValueAsync("");
    }

    [Fact]
    public async Task A_saved_form_is_empty_the_next_time()
    {
        await using var tab = await accounts.OpenAsSuperuserAsync();
        await TypeAsync(tab);
        await tab.Button("Save").ClickAsync();
        await Expect(tab.Message).ToHaveTextAsync($"The product {_title} was added.");
        await tab.GoAsync("/admin/products/add");

        await Expect(tab.Page.Locator("[name=title]")).ToHaveValueAsync("");
        await Expect(tab.Message).ToHaveCountAsync(0);
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task Signing_out_removes_the_drafts_after_a_question()
    {
        await using var tab = await accounts.OpenAsync(await accounts.Dashboard.AddUserAsync(null, "products.add", "products.view"));
        await TypeAsync(tab);
        await tab.Page.Locator(".top summary").ClickAsync();

        // Playwright declines the question.
        await tab.Button("Sign out").ClickAsync();
        Assert.Contains(_title, await tab.Page.EvaluateAsync<string>("JSON.stringify(localStorage)"), StringComparison.Ordinal);
        await tab.Page.EvaluateAsync("() => { window.confirm = () => true; }");
        await tab.Button("Sign out").ClickAsync();

        await Expect(tab.Message).ToHaveTextAsync("You are signed out.");
        Assert.DoesNotContain(_title, await tab.Page.EvaluateAsync<string>("JSON.stringify(localStorage)"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_tab_that_was_open_before_signing_out_stores_no_draft_again()
    {
        await using var tab = await accounts.OpenAsync(await accounts.Dashboard.AddUserAsync(null, "products.add", "products.view"));
        await TypeAsync(tab);
        var other = await tab.Page.Context.NewPageAsync();
        await other.GotoAsync("/admin/products");
        await other.EvaluateAsync("() => { window.confirm = () => true; }");
        await other.Locator(".top summary").ClickAsync();
        await other.Locator("[data-sign-out] button").ClickAsync();
        await Expect(other.Locator(".flash p")).ToHaveTextAsync("You are signed out.");
        await other.CloseAsync();
        await tab.Page.WaitForFunctionAsync("title => !JSON.stringify(localStorage).includes(title)", _title);

        await tab.Page.FillAsync("[name=image]", "/pictures/mug.svg");

        Assert.DoesNotContain(_title, await tab.Page.EvaluateAsync<string>("JSON.stringify(localStorage)"), StringComparison.Ordinal);
        await Expect(tab.Message).ToContainTextAsync("This browser can’t keep a draft.");
    }

    [Fact]
    public async Task A_tab_that_learns_late_of_a_sign_out_keeps_the_newer_drafts_of_other_tabs()
    {
        await using var tab = await accounts.OpenAsync(await accounts.Dashboard.AddUserAsync(null, "products.add", "products.view"));
        var suspended = await tab.Page.Context.NewPageAsync();
        await suspended.GotoAsync("/admin/products");
        await TypeAsync(tab);
        await suspended.WaitForFunctionAsync("title => JSON.stringify(localStorage).includes(title)", _title);

        await suspended.EvaluateAsync(
            "() => dispatchEvent(new StorageEvent('storage', { key: `sign-out:${document.documentElement.dataset.cookiePath}` }))"
        );

        Assert.Contains(_title, await suspended.EvaluateAsync<string>("JSON.stringify(localStorage)"), StringComparison.Ordinal);
    }

    /// <summary>Submits a form after the session has ended, signs in, and returns the tab with the form.</summary>
    private async Task<Tab> SaveAfterSessionAsync()
    {
        var user = await accounts.Dashboard.AddUserAsync(null, "products.add", "products.view");
        var tab = await accounts.OpenAsync(user);
        await TypeAsync(tab);
        await accounts.Dashboard.QueryAsync(db => db.Sessions.Where(session => session.UserId == user.Id).ExecuteDeleteAsync());
        await tab.Button("Save").ClickAsync();
        await Expect(tab.Message).ToHaveTextAsync("You were signed out. Sign in to continue.");
        await tab.SignInAsync(user.UserName!, TestPassword.Text);
        await Expect(tab.Heading).ToHaveTextAsync("Add product");
        return tab;
    }

    private async Task TypeAsync(Tab tab)
    {
        await tab.GoAsync("/admin/products/add");
        await tab.Page.FillAsync("[name=title]", _title);
        await tab.Page.FillAsync("[name=image]", "/pictures/lamp.svg");
    }
}

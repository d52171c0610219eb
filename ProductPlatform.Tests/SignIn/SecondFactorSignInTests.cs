using System.Net;
using Admin.Data.Auth;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.TestEnvironment;
using static ProductPlatform.Fixtures.Accounts.SecondFactorSteps;

namespace ProductPlatform.Tests.SignIn;

/// <summary>Tests that each way to a session asks for the code, and the limits of codes.</summary>
public sealed class SecondFactorSignInTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private const string NewPassword = "quite-another-1-word";

    [Fact]
    public async Task The_password_gives_no_session_until_the_code_is_entered()
    {
        using var person = await dashboard.AddProtectedUserAsync();
        using var browser = dashboard.NewVisitor();
        Assert.Equal("/admin/login", await browser.EnterCodeAsync(person.RecoveryCodes[0]));

        var page = await browser.SignInAsync(person.User.UserName!, TestPassword.Text, next: "/admin/password");
        Assert.False(await browser.IsSignedInAsync());
        Assert.DoesNotContain("device", browser.CookieHeader, StringComparison.Ordinal);
        Assert.Equal(WrongCode, await browser.SubmitAsync(page!, ("code", person.App.WrongCode)));
        Assert.Equal("/admin/password", await browser.SubmitAsync(page!, ("code", $" {person.App.NextCode().Insert(3, " ")} ")));

        Assert.True(await browser.IsSignedInAsync());
        Assert.Equal(
            ["SignInRefused wrong code", "SignedIn with a code from the app"],
            (await dashboard.ReadAuditAsync(person.User))[^2..]
        );
    }

    [Fact]
    public async Task An_accepted_code_is_refused_in_every_spelling()
    {
        using var person = await dashboard.AddProtectedUserAsync();
        var (code, recoveryCode) = (person.App.NextCode(), person.RecoveryCodes[0]);
        Assert.Equal("/admin", await dashboard.App.SignInAsync(person.User, code));
        Assert.Equal("/admin", await dashboard.App.SignInAsync(person.User, recoveryCode.ToLowerInvariant().Replace('-', ' ')));

        foreach (var again in (string[])[code, $"0{code}", $"+{code}", recoveryCode])
            Assert.Equal(WrongCode, await dashboard.App.SignInAsync(person.User, again));
        Assert.Contains("SignedIn with a recovery code", await dashboard.ReadAuditAsync(person.User));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Of_concurrent_requests_with_the_same_code_one_is_accepted(bool isRecovery)
    {
        using var person = await dashboard.AddProtectedUserAsync();
        var browsers = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => dashboard.App.EnterPasswordAsync(person.User)));
        var code = isRecovery ? person.RecoveryCodes[0] : person.App.NextCode();

        var answers = await Task.WhenAll(browsers.Select(browser => browser.EnterCodeAsync(code)));

        Assert.Equal(["/admin", WrongCode, WrongCode, WrongCode], answers.Order(StringComparer.Ordinal));
        Array.ForEach(browsers, browser => browser.Dispose());
    }

    [Fact]
    public async Task The_recovery_code_of_another_user_is_refused()
    {
        using var person = await dashboard.AddProtectedUserAsync();
        using var other = await dashboard.AddProtectedUserAsync();

        Assert.Equal(WrongCode, await dashboard.App.SignInAsync(person.User, other.RecoveryCodes[0]));
    }

    [Fact]
    public async Task Wrong_codes_count_with_wrong_passwords_and_the_right_password_does_not_reset_them()
    {
        using var person = await dashboard.AddProtectedUserAsync();
        using var browser = await dashboard.App.EnterPasswordAsync(person.User);
        Assert.Null(await browser.SignInAsync(person.User.UserName!, "wrong"));
        for (var failure = 1; failure < 5; failure++)
            Assert.Equal(WrongCode, await dashboard.App.SignInAsync(person.User, person.App.WrongCode));

        Assert.Equal(Locked, await browser.EnterCodeAsync(person.App.NextCode()));
        Assert.Null(await browser.SignInAsync(person.User.UserName!, TestPassword.Text));
        // The user's own browser has a separate limit.
        Assert.Equal(CodePage, await person.Browser.SignInAsync(person.User.UserName!, TestPassword.Text));
    }

    [Theory]
    [InlineData("UPDATE pending_sign_ins SET expires_at = UTC_TIMESTAMP() - INTERVAL 1 MINUTE WHERE user_id = {0}")]
    [InlineData("UPDATE users SET security_stamp = 'of a new password' WHERE id = {0}")]
    [InlineData("UPDATE users SET is_active = FALSE WHERE id = {0}")]
    public async Task A_sign_in_that_waits_for_the_code_ends_with_time_and_with_changes_of_the_account(string change)
    {
        using var person = await dashboard.AddProtectedUserAsync();
        using var browser = await dashboard.App.EnterPasswordAsync(person.User);
        await dashboard.QueryAsync(db => db.Database.ExecuteSqlRawAsync(change, person.User.Id));

        Assert.Equal("/admin/login", await browser.EnterCodeAsync(person.App.NextCode()));
        Assert.Contains("Your sign-in has expired.", await browser.ReadAsync("/admin/login"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_cookie_of_a_completed_sign_in_does_not_replace_the_password()
    {
        using var person = await dashboard.AddProtectedUserAsync();
        using var browser = await dashboard.App.EnterPasswordAsync(person.User);
        var cookies = new CookieContainer();
        cookies.SetCookies(new Uri(browser.Http.BaseAddress!, "/admin/"), browser.CookieHeader.Replace(';', ','));
        using var copy = dashboard.App.NewVisitor(cookies: cookies);
        Assert.Equal(200, await copy.StatusAsync(CodePage));
        Assert.Equal("/admin", await browser.EnterCodeAsync(person.App.NextCode()));

        Assert.Equal("/admin/login", await copy.EnterCodeAsync(person.App.NextCode()));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_password_link_changes_nothing_without_a_code(bool isForgotten)
    {
        using var person = await dashboard.AddProtectedUserAsync();
        var key = "";
        await dashboard.WithAsync(async services =>
        {
            var links = services.GetRequiredService<AccountLinks>();
            key = await (isForgotten ? links.RequestAsync(person.User, "", default) : links.CreateAsync(person.User, "ann", null, default));
        });
        using var browser = dashboard.NewVisitor();
        Assert.Contains("one-time-code", await browser.ReadAsync($"/admin/welcome?key={key}"), StringComparison.Ordinal);

        Assert.Equal("Enter the code.", await ChooseAsync(NewPassword, ""));
        Assert.Equal(WrongCode, await ChooseAsync(NewPassword, person.App.WrongCode));
        Assert.Equal(TestPassword.Hash, (await dashboard.ReadAsync(person.User.Id)).PasswordHash);
        Assert.True(await person.Browser.IsSignedInAsync());
        Assert.False(await browser.IsSignedInAsync());
        // A refused password uses up neither the link nor the code.
        Assert.Contains("password", await ChooseAsync("12345678", person.RecoveryCodes[0]), StringComparison.Ordinal);
        Assert.Equal("/admin", await ChooseAsync(NewPassword, person.RecoveryCodes[0]));

        Assert.Contains("You have 9 recovery codes left.", await browser.ReadAsync("/admin"), StringComparison.Ordinal);
        Assert.Equal(CodePage, await person.Browser.SignInAsync(person.User.UserName!, NewPassword));

        Task<string> ChooseAsync(string password, string code) =>
            browser.SubmitAsync("/admin/welcome", ("key", key), ("password", password), ("again", password), ("code", code));
    }

    [Fact]
    public async Task The_sign_in_link_of_the_console_asks_for_the_code()
    {
        using var person = await dashboard.AddProtectedUserAsync();
        var key = Guid.NewGuid().ToString("N");
        await dashboard.WithAsync(services =>
            services.GetRequiredService<AccountLinks>().StoreSignInAsync(person.User, key, "ann", default)
        );
        using var browser = dashboard.NewVisitor();

        Assert.Equal(CodePage, await browser.RedirectAsync($"/admin/welcome?key={key}"));
        Assert.False(await browser.IsSignedInAsync());
        Assert.Equal("/admin", await browser.EnterCodeAsync(person.App.NextCode()));
        Assert.True(await browser.IsSignedInAsync());
    }

    [Fact]
    public async Task A_session_of_an_earlier_version_counts_only_for_a_user_without_a_second_factor()
    {
        using var person = await dashboard.AddProtectedUserAsync();
        using var other = await dashboard.VisitAsync();

        await dashboard.QueryAsync(db =>
            db.Database.ExecuteSqlAsync($"UPDATE sessions SET proof = NULL WHERE user_id IN ({person.User.Id}, {other.User!.Id})")
        );

        Assert.False(await person.Browser.IsSignedInAsync());
        Assert.True(await other.IsSignedInAsync());
    }
}

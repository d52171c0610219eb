using Admin.Application.Access;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;
using static ProductPlatform.Fixtures.Accounts.SecondFactorSteps;

namespace ProductPlatform.Tests.SignIn;

/// <summary>Tests how a second factor is set up, replaced, removed and required.</summary>
public sealed class SecondFactorSetupTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    [Fact]
    public async Task The_setup_needs_the_password_and_a_code_and_ends_other_sessions()
    {
        using var browser = await dashboard.VisitAsync();
        using var other = await dashboard.VisitAsync(browser.User!);
        var key = await browser.ReadKeyAsync();
        var app = new AuthenticatorApp(key);
        var code = app.NextCode();
        Assert.Equal(key, await browser.ReadKeyAsync());
        Assert.NotEqual(key, await other.ReadKeyAsync());

        Assert.Equal(WrongPassword, await browser.SubmitAsync(Setup, ("current", "wrong"), ("confirmation", code)));
        var refusal = await browser.SubmitAsync(Setup, Password, ("confirmation", app.WrongCode));
        Assert.StartsWith("This code doesn't match the key.", refusal, StringComparison.Ordinal);
        Assert.False((await dashboard.ReadAsync(browser.User!.Id)).HasSecondFactor);

        var codes = await browser.SubmitForCodesAsync(Setup, Password, ("confirmation", code));

        Assert.Equal(10, codes.Distinct().Count());
        Assert.True(await browser.IsSignedInAsync());
        Assert.False(await other.IsSignedInAsync());
        Assert.Equal("UserChanged two-factor authentication turned on", (await dashboard.ReadAuditAsync(browser.User))[^1]);
        // Neither a reload nor a new visit shows the secrets again.
        Assert.Equal("/admin/account", await browser.SubmitAsync(Setup, Password, ("confirmation", code)));
        Assert.NotEqual(key, await browser.ReadKeyAsync());
        Assert.Equal(WrongCode, await dashboard.App.SignInAsync(browser.User, code));
    }

    [Fact]
    public async Task A_user_with_the_initial_password_is_not_asked_for_it()
    {
        using var browser = await dashboard.VisitAsync(await dashboard.AddUserAsync(user => user.InitialPasswordHash = TestPassword.Hash));
        var app = new AuthenticatorApp(await browser.ReadKeyAsync());

        Assert.Equal(10, (await browser.SubmitForCodesAsync(Setup, ("confirmation", app.NextCode()))).Length);
    }

    [Fact]
    public async Task Recovery_codes_are_stored_as_hashes_and_can_be_renewed_with_proof()
    {
        using var person = await dashboard.AddProtectedUserAsync();
        Assert.Equal(WrongCode, await person.Browser.SubmitAsync(Renewal, Password, ("code", person.App.WrongCode)));

        var codes = await person.Browser.SubmitForCodesAsync(Renewal, Password, ("code", person.App.NextCode()));

        var stored = await dashboard.QueryAsync(db =>
            db.Database.SqlQuery<byte[]>($"SELECT hash AS Value FROM recovery_codes WHERE user_id = {person.User.Id}").ToListAsync()
        );
        Assert.Equal(10, stored.Count);
        Assert.DoesNotContain(stored, hash =>
            codes.Any(code => System.Text.Encoding.Latin1.GetString(hash).Contains(code[..5], StringComparison.Ordinal))
        );
        Assert.Equal(WrongCode, await dashboard.App.SignInAsync(person.User, person.RecoveryCodes[0]));
        Assert.Equal("/admin", await dashboard.App.SignInAsync(person.User, codes[0]));
        Assert.Contains("UserChanged recovery codes renewed", await dashboard.ReadAuditAsync(person.User));
    }

    [Fact]
    public async Task Replacing_the_app_needs_a_code_of_the_old_one_and_ends_all_old_codes()
    {
        using var old = await dashboard.AddProtectedUserAsync();
        var app = new AuthenticatorApp(await old.Browser.ReadKeyAsync());
        var proof = ("code", old.RecoveryCodes[0]);
        Assert.Equal("Enter the code.", await old.Browser.SubmitAsync(Setup, Password, ("confirmation", app.NextCode())));
        // A refused form doesn't use up the recovery code.
        Assert.NotEmpty(await old.Browser.SubmitAsync(Setup, Password, proof, ("confirmation", app.WrongCode)));

        await old.Browser.SubmitForCodesAsync(Setup, Password, proof, ("confirmation", app.NextCode()));

        Assert.Equal(WrongCode, await dashboard.App.SignInAsync(old.User, old.App.NextCode()));
        Assert.Equal(WrongCode, await dashboard.App.SignInAsync(old.User, old.RecoveryCodes[1]));
        Assert.Equal("/admin", await dashboard.App.SignInAsync(old.User, app.NextCode()));
        Assert.Contains("UserChanged authenticator app replaced", await dashboard.ReadAuditAsync(old.User));
    }

    [Fact]
    public async Task For_a_short_time_the_recovery_code_of_the_sign_in_is_proof_enough()
    {
        using var person = await dashboard.AddProtectedUserAsync();
        using var late = await dashboard.App.EnterPasswordAsync(person.User);
        await late.EnterCodeAsync(person.RecoveryCodes[0]);
        var earlier = DateTime.UtcNow.AddMinutes(-16);
        await dashboard.QueryAsync(db =>
            db.Sessions.Where(session => session.UserId == person.User.Id)
                .ExecuteUpdateAsync(change => change.SetProperty(session => session.StartedAt, earlier))
        );
        using var recent = await dashboard.App.EnterPasswordAsync(person.User);
        await recent.EnterCodeAsync(person.RecoveryCodes[1]);

        Assert.Equal("Enter the code.", await late.SubmitAsync(Renewal, Password));
        Assert.Equal(WrongPassword, await recent.SubmitAsync(Renewal));
        await recent.SubmitForCodesAsync(Renewal, Password);
        Assert.Equal("Enter the code.", await recent.SubmitAsync(Renewal, Password));
    }

    [Fact]
    public async Task Turning_it_off_needs_the_password_and_a_code_and_ends_other_sessions()
    {
        using var person = await dashboard.AddProtectedUserAsync();
        using var other = await dashboard.App.EnterPasswordAsync(person.User);
        Assert.Equal("/admin", await other.EnterCodeAsync(person.App.NextCode()));
        var code = ("code", person.App.NextCode());

        Assert.Equal(WrongPassword, await person.Browser.SubmitAsync(TurnOff, code));
        Assert.Equal(WrongCode, await person.Browser.SubmitAsync(TurnOff, Password, ("code", person.App.WrongCode)));
        Assert.Equal("/admin/account", await person.Browser.SubmitAsync(TurnOff, Password, code));

        Assert.True(await person.Browser.IsSignedInAsync());
        Assert.False(await other.IsSignedInAsync());
        Assert.Equal("UserChanged two-factor authentication turned off", (await dashboard.ReadAuditAsync(person.User))[^1]);
        Assert.Equal("/admin", await other.SignInAsync(person.User.UserName!, TestPassword.Text));
    }

    [Fact]
    public async Task An_operator_removes_a_lost_second_factor()
    {
        using var person = await dashboard.AddProtectedUserAsync();
        using var browser = await dashboard.App.EnterPasswordAsync(person.User);
        for (var failure = 0; failure < 5; failure++)
            await browser.EnterCodeAsync(person.App.WrongCode);
        var settings = new Dictionary<string, string?>
        {
            ["ConnectionStrings__admindb"] = dashboard.Database,
            ["SECRET_NAME"] = "",
            ["DOTNET_ENVIRONMENT"] = "Development",
        };

        var removed = await OperatorProcess.RunAsync("Admin.Worker", ["remove-second-factor", person.User.UserName!], settings, "");
        var unknown = await OperatorProcess.RunAsync("Admin.Worker", ["remove-second-factor", "never-added"], settings, "");

        Assert.Equal((0, 1), (removed.ExitCode, unknown.ExitCode));
        Assert.Contains("user 'never-added' does not exist", unknown.StandardError, StringComparison.Ordinal);
        Assert.False(await person.Browser.IsSignedInAsync());
        Assert.Equal("UserChanged two-factor authentication turned off", (await dashboard.ReadAuditAsync(person.User))[^1]);
        Assert.Equal("/admin", await browser.SignInAsync(person.User.UserName!, TestPassword.Text));
    }

    [Fact]
    public async Task Administrators_see_who_has_a_second_factor()
    {
        var name = DashboardFixture.NewName("team");
        using var person = await dashboard.AddProtectedUserAsync(user => user.Name = name + ".");
        var other = await dashboard.AddUserAsync(user => user.Name = name + ".");
        using var administrator = await dashboard.VisitAsync(Permissions.ViewUsers);

        Assert.Contains(">Authenticator app<", await administrator.ReadAsync($"/admin/users/{person.User.Id}"), StringComparison.Ordinal);
        Assert.Contains(">not set up<", await administrator.ReadAsync($"/admin/users/{other.Id}"), StringComparison.Ordinal);
        Assert.Contains(">second factor<", await administrator.ReadAsync($"/admin/users?q={name}."), StringComparison.Ordinal);
        var without = await administrator.ReadAsync($"/admin/users?q={name}.&kind=password-only");
        Assert.Contains(other.Email!, without, StringComparison.Ordinal);
        Assert.DoesNotContain(person.User.Email!, without, StringComparison.Ordinal);
    }

    [Fact]
    public async Task If_it_is_required_an_open_session_can_only_set_it_up_or_sign_out()
    {
        await using var strict = dashboard.Start(("SignIn:RequireSecondFactor", "true"));
        var user = await dashboard.AddUserAsync(added => added.IsSuperuser = true);
        var token = await dashboard.AddTokenAsync(user, "products:read");
        var cookies = new System.Net.CookieContainer();
        using var before = dashboard.App.NewVisitor(user, cookies);
        await before.SignInAsync(user.UserName!, TestPassword.Text);
        using var browser = strict.NewVisitor(user, cookies);

        Assert.Equal(Setup, await browser.RedirectAsync("/admin"));
        foreach (var path in (string[])["/admin/products", "/admin/account", "/admin/password", "/admin/search", "/admin/likes/live"])
            Assert.Equal($"{Setup}?next={Uri.EscapeDataString(path)}", await browser.RedirectAsync(path));
        Assert.Equal(Setup, await browser.SubmitAsync("/admin/tokens/add", ("name", "new"), ("scope", "products:read")));
        using var program = strict.NewClient();
        program.DefaultRequestHeaders.Authorization = new("Bearer", token);
        using var products = await program.GetAsync("/api/v2/products");
        Assert.Equal(200, (int)products.StatusCode);

        using var leaving = strict.NewVisitor();
        await leaving.SignInAsync(user.UserName!, TestPassword.Text);
        Assert.Equal(Setup, await leaving.RedirectAsync("/admin"));
        Assert.Equal("/admin/login", await leaving.SubmitAsync("/admin/logout"));

        var person = await browser.SetUpAsync();
        Assert.Equal(200, await browser.StatusAsync("/admin/products"));
        Assert.Equal("/admin/account", await browser.SubmitAsync(TurnOff, Password, ("code", person.App.NextCode())));
        Assert.True((await dashboard.ReadAsync(user.Id)).HasSecondFactor);
    }
}

using ProductPlatform.TestEnvironment;
using static ProductPlatform.Fixtures.Accounts.SecondFactorSteps;

namespace ProductPlatform.SystemTests.SignIn;

/// <summary>Tests the limits for guessing the codes of a second factor.</summary>
public sealed class CodeGuessingTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    [Fact]
    public async Task A_session_cannot_guess_codes_without_a_limit()
    {
        using var person = await dashboard.AddProtectedUserAsync();
        for (var failure = 0; failure < 5; failure++)
        {
            await person.Browser.SubmitAsync("/admin/password", Password);
            Assert.Equal(WrongCode, await person.Browser.SubmitAsync(TurnOff, Password, ("code", person.App.WrongCode)));
        }

        Assert.Equal(Locked, await person.Browser.SubmitAsync(TurnOff, Password, ("code", person.App.NextCode())));
    }

    [Fact]
    public async Task Browsers_that_knew_the_password_before_the_setup_share_a_limit()
    {
        await using var app = dashboard.Start(("SignIn:FailuresPerAccount", "2"));
        var user = await dashboard.AddUserAsync();
        using var first = app.NewVisitor(user);
        using var second = app.NewVisitor(user);
        await first.SignInAsync(user.UserName!, TestPassword.Text);
        await second.SignInAsync(user.UserName!, TestPassword.Text);
        using var person = await (await dashboard.VisitAsync(user)).SetUpAsync();

        foreach (var browser in (Visitor[])[first, second])
        {
            Assert.Equal(CodePage, await browser.SignInAsync(user.UserName!, TestPassword.Text));
            Assert.Equal(WrongCode, await browser.EnterCodeAsync(person.App.WrongCode));
        }

        Assert.Equal(Locked, await first.EnterCodeAsync(person.App.WrongCode));
    }
}

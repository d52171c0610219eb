using ProductPlatform.TestEnvironment;
using static ProductPlatform.Fixtures.Accounts.SecondFactorSteps;
using static ProductPlatform.SystemTests.SignIn.Providers.ProviderFixture;

namespace ProductPlatform.SystemTests.SignIn.Providers;

[Trait("Category", "BothServers")]
public sealed class SecondFactorProviderTests(ProviderFixture contoso) : IClassFixture<ProviderFixture>
{
    [Fact]
    public async Task Connecting_an_account_needs_its_code_and_then_the_provider_is_enough()
    {
        var claims = NewPerson("everybody");
        using var person = await contoso.Dashboard.AddProtectedUserAsync(user => user.Email = Email(claims));
        using var browser = contoso.App.NewVisitor();
        using var other = contoso.App.NewVisitor();
        Assert.StartsWith("There is already an account", await contoso.SignInAsync(browser, claims), StringComparison.Ordinal);

        Assert.Equal(
            CodePage,
            await browser.SubmitAsync(
                "/admin/login",
                ("username", person.User.UserName!),
                ("password", TestPassword.Text),
                ("connect", "true")
            )
        );
        Assert.StartsWith("There is already an account", await contoso.SignInAsync(other, claims), StringComparison.Ordinal);
        Assert.Equal("/admin", await browser.EnterCodeAsync(person.App.NextCode()));

        Assert.Equal("/admin", await contoso.SignInAsync(other, claims));
    }

    [Fact]
    public async Task The_requirement_applies_to_the_password_of_a_user_but_not_to_the_provider()
    {
        await using var strict = contoso.Start(("SignIn:RequireSecondFactor", "true"));
        var claims = NewPerson();
        var user = await contoso.Dashboard.AddUserAsync(added => added.Email = Email(claims));
        using var withProvider = strict.NewVisitor();
        using var withPassword = strict.NewVisitor();

        Assert.Equal("/admin", await contoso.SignInAsync(withProvider, claims));
        await withPassword.SignInAsync(user.UserName!, TestPassword.Text);

        Assert.True(await withProvider.IsSignedInAsync());
        Assert.Equal(Setup, await withPassword.RedirectAsync("/admin"));
    }
}

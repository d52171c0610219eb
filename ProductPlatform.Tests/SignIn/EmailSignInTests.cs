using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.SignIn;

/// <summary>Tests signing in with an email address instead of a user name.</summary>
public sealed class EmailSignInTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    [Fact]
    public async Task The_email_address_works_like_the_user_name()
    {
        var user = await dashboard.AddUserAsync();
        using var visitor = dashboard.NewVisitor();
        Assert.Equal("/admin", await visitor.SignInAsync(user.Email!.ToUpperInvariant(), TestPassword.Text));

        // Both have one count of failures.
        using var guesser = dashboard.NewVisitor();
        for (var i = 0; i < 3; i++)
            Assert.Null(await guesser.SignInAsync(user.UserName!, "wrong"));
        for (var i = 0; i < 2; i++)
            Assert.Null(await guesser.SignInAsync(user.Email!, "wrong"));
        Assert.Null(await guesser.SignInAsync(user.UserName!, TestPassword.Text));
        Assert.Null(await guesser.SignInAsync(user.Email!, TestPassword.Text));
    }

    [Fact]
    public async Task A_user_name_that_is_the_email_address_of_another_account_belongs_to_its_own_account()
    {
        var other = await dashboard.AddUserAsync();
        var user = await dashboard.AddUserAsync(user => user.UserName = other.Email);
        using var visitor = dashboard.NewVisitor();

        Assert.Equal("/admin", await visitor.SignInAsync(other.Email!, TestPassword.Text));
        Assert.NotNull((await dashboard.ReadAsync(user.Id)).LastLogin);
        Assert.Null((await dashboard.ReadAsync(other.Id)).LastLogin);
    }
}

using Admin.Application.Access;
using ProductPlatform.TestEnvironment;
using static ProductPlatform.Fixtures.Accounts.SecondFactorSteps;

namespace ProductPlatform.Tests.SignIn;

public sealed class SecondFactorResetTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    [Fact]
    public async Task An_administrator_proves_her_identity_and_resets_the_second_factor_of_a_colleague()
    {
        using var colleague = await dashboard.AddProtectedUserAsync();
        using var owner = await dashboard.AddProtectedUserAsync(user => user.IsSuperuser = true);
        var account = $"/admin/users/{colleague.User.Id}";
        var reset = account + "/second-factor";
        Assert.Contains(reset, await owner.Browser.ReadAsync(account), StringComparison.Ordinal);

        Assert.Equal(WrongPassword, await owner.Browser.SubmitAsync(reset, ("current", "guess"), ("code", owner.RecoveryCodes[0])));
        Assert.True(await colleague.Browser.IsSignedInAsync());
        Assert.Equal(account, await owner.Browser.SubmitAsync(reset, Password, ("code", owner.RecoveryCodes[0])));

        Assert.False(await colleague.Browser.IsSignedInAsync());
        Assert.Equal("UserChanged two-factor authentication turned off", (await dashboard.ReadAuditAsync(colleague.User))[^1]);
        using var browser = dashboard.NewVisitor();
        Assert.Equal("/admin", await browser.SignInAsync(colleague.User.UserName!, TestPassword.Text));
        Assert.True((await dashboard.ReadAsync(owner.User.Id)).HasSecondFactor);
    }

    [Fact]
    public async Task The_reset_applies_neither_to_a_user_with_more_permissions_nor_to_the_own_account()
    {
        using var owner = await dashboard.AddProtectedUserAsync(user => user.IsSuperuser = true);
        using var manager = await dashboard.VisitAsync(Permissions.ChangeUsers);
        var reset = $"/admin/users/{owner.User.Id}/second-factor";

        Assert.Equal(403, await manager.PostStatusAsync(reset, Password));
        Assert.Equal("/admin/account", await owner.Browser.SubmitAsync(reset, Password, ("code", owner.RecoveryCodes[0])));
        Assert.True((await dashboard.ReadAsync(owner.User.Id)).HasSecondFactor);
    }

    [Fact]
    public async Task The_entry_in_the_app_has_the_name_of_the_shop()
    {
        using var owner = await dashboard.VisitAsSuperuserAsync();
        await owner.SubmitAsync("/admin/shop", ("name", "Ton: A&Ö"));

        Assert.Contains("otpauth://totp/Ton.%20A%26%C3%96:", await owner.ReadAsync(Setup), StringComparison.Ordinal);
    }
}

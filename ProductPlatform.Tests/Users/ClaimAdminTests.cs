using Admin.Data.Users;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Users;

/// <summary>Tests <c>claim-admin</c>, which a server runs after it has restored the backup of a laptop.</summary>
public sealed class ClaimAdminTests : IAsyncLifetime
{
    private const string Owner = "owner@example.com";
    private const string Chosen = "Chosen-by-the-owner-1";

    private Scenario _scenario = null!;

    public async Task InitializeAsync() => _scenario = await Scenario.CreateAsync();

    public async Task DisposeAsync() => await _scenario.DisposeAsync();

    [Fact]
    public async Task The_owner_gets_the_account_of_the_laptop_with_a_link_instead_of_its_password()
    {
        await AddAsync("admin", "admin@localhost", user => user.InitialPasswordHash = TestPassword.Hash);
        await AddAsync("grace", "grace@example.com");
        await using var app = AdminApp.Start(_scenario.AdminDatabase, _scenario.Broker);
        using var laptop = app.NewVisitor();
        Assert.Equal("/admin", await laptop.SignInAsync("admin", TestPassword.Text));
        await using var db = _scenario.OpenAdmin();
        await db
            .Users.Where(user => user.UserName == "admin")
            .ExecuteUpdateAsync(set => set.SetProperty(user => user.AuthenticatorKey, "KEY"));

        await ClaimAsync();
        var output = await ClaimAsync();

        Assert.StartsWith($"The user 'admin' now has the address {Owner}.", output, StringComparison.Ordinal);
        Assert.Contains("it has no second factor. Add one again", output, StringComparison.Ordinal);
        Assert.Null((await db.Users.SingleAsync(user => user.Email == Owner)).PasswordHash);
        Assert.Equal(302, await laptop.StatusAsync("/admin"));
        using var owner = app.NewVisitor();
        var key = output.Split("key=")[1];
        await owner.ReadAsync($"/admin/welcome?key={key}");
        Assert.Equal(302, await owner.PostStatusAsync("/admin/welcome", ("key", key), ("password", Chosen), ("again", Chosen)));
        Assert.Equal(200, await owner.StatusAsync("/admin/users"));
        using var colleague = app.NewVisitor();
        Assert.Equal("/admin", await colleague.SignInAsync("grace", TestPassword.Text));
    }

    [Fact]
    public async Task An_account_that_has_the_address_keeps_it()
    {
        await AddAsync("admin", "admin@localhost");
        await AddAsync("owner", Owner);

        Assert.Contains(
            $"keeps the address admin@localhost, because another user has {Owner}",
            await ClaimAsync(),
            StringComparison.Ordinal
        );

        Assert.Equal(["owner"], await ListWithPasswordAsync());
    }

    [Fact]
    public async Task Without_an_administrator_of_a_laptop_only_a_generated_password_is_removed()
    {
        await AddAsync("grace", "grace@example.com");
        await AddAsync("admin", "admin@localhost", user =>
        {
            user.InitialPasswordHash = TestPassword.Hash;
            user.IsSuperuser = false;
        });

        Assert.Equal("", await ClaimAsync());

        Assert.Equal(["grace"], await ListWithPasswordAsync());
    }

    private async Task<string> ClaimAsync()
    {
        var result = await OperatorProcess.RunAsync(_scenario, "Admin.Worker", "claim-admin", "--email", Owner);
        Assert.True(result.IsSuccess, result.StandardError);
        return result.StandardOutput.Trim();
    }

    private async Task<List<string?>> ListWithPasswordAsync()
    {
        await using var db = _scenario.OpenAdmin();
        return await db.Users.Where(user => user.PasswordHash != null).Select(user => user.UserName).ToListAsync();
    }

    private async Task AddAsync(string name, string email, Action<User>? change = null)
    {
        var user = new User
        {
            Name = name,
            UserName = name,
            NormalizedUserName = name.ToUpperInvariant(),
            Email = email,
            PasswordHash = TestPassword.Hash,
            SecurityStamp = Guid.NewGuid().ToString(),
            IsStaff = true,
            IsSuperuser = true,
        };
        change?.Invoke(user);
        await using var db = _scenario.OpenAdmin();
        db.Users.Add(user);
        await db.SaveChangesAsync();
    }
}

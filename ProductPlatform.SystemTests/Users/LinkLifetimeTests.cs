using Admin.Data;
using Admin.Data.Auth;
using Admin.Data.Users;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Database.Transactions;

namespace ProductPlatform.SystemTests.Users;

/// <summary>Tests that a link works only under the conditions of its creation.</summary>
[Trait("Category", "BothServers")]
public sealed class LinkLifetimeTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private static readonly Dictionary<string, Action<AdminDbContext, User>> Changes = new()
    {
        ["address"] = (_, user) => user.Email = "corrected." + user.Email,
        ["password"] = (_, user) => user.PasswordHash = "another",
        ["superuser"] = (_, user) => user.IsSuperuser = true,
        ["permission"] = (_, user) => user.Permissions.Add(new UserGrant { Permission = "users.view" }),
        ["membership"] = (_, user) => user.Groups.Clear(),
        ["group's permission"] = (_, user) => user.Groups.Single().Permissions.Add(new GroupGrant { Permission = "users.view" }),
        ["deleted group"] = (db, user) => db.Remove(user.Groups.Single()),
        ["provider"] = (db, user) =>
            db.Add(
                new IdentityUserLogin<int>
                {
                    LoginProvider = "issuer",
                    ProviderKey = user.Label,
                    UserId = user.Id,
                }
            ),
    };

    public static TheoryData<string> ChangeNames => [.. Changes.Keys];

    [Theory]
    [MemberData(nameof(ChangeNames))]
    public async Task A_change_ends_the_links_of_its_account_only(string change)
    {
        var (user, key) = await InviteAsync();
        var (otherUser, otherKey) = await InviteAsync();

        await ChangeAsync(otherUser, Changes[change]);
        Assert.False(await WorksAsync(otherKey));

        Assert.True(await WorksAsync(key));
        await ChangeAsync(user, Changes[change]);
        Assert.False(await WorksAsync(key));
    }

    [Fact]
    public async Task Turning_an_account_off_and_on_ends_its_link()
    {
        var (user, key) = await InviteAsync();

        await ChangeAsync(user, (_, account) => account.IsActive = false);
        await ChangeAsync(user, (_, account) => account.IsActive = true);

        Assert.False(await WorksAsync(key));
    }

    [Fact]
    public async Task A_change_with_SQL_ends_a_link()
    {
        var (user, key) = await InviteAsync();

        await dashboard.QueryAsync(db => db.Database.ExecuteSqlAsync($"UPDATE users SET is_superuser = 1 WHERE id = {user.Id}"));

        Assert.False(await WorksAsync(key));
    }

    [Fact]
    public async Task A_corrected_name_keeps_a_link()
    {
        var (user, key) = await InviteAsync();

        await ChangeAsync(user, (_, account) => account.Name = "Corrected");

        Assert.True(await WorksAsync(key));
    }

    [Fact]
    public async Task A_link_that_was_stored_without_a_hash_works_after_the_migration()
    {
        var (user, key) = await InviteAsync();
        await dashboard.QueryAsync(db =>
            db.Database.ExecuteSqlAsync($"UPDATE account_links SET account_hash = NULL, environment = NULL WHERE user_id = {user.Id}")
        );
        Assert.False(await WorksAsync(key));

        await using var scope = dashboard.App.Services.CreateAsyncScope();
        await scope.ServiceProvider.GetRequiredService<AdminDbContext>().EndOutdatedLinksAsync(CancellationToken.None);

        Assert.True(await WorksAsync(key));
    }

    [Fact]
    public async Task A_link_is_audited_and_is_refused_for_the_own_account()
    {
        using var administrator = await dashboard.VisitAsSuperuserAsync();
        var user = await dashboard.AddUserAsync();

        await administrator.PostStatusAsync($"/admin/users/{user.Id}/link");
        using var own = await administrator.PostAsync($"/admin/users/{administrator.User!.Id}/link");

        Assert.Equal("/admin/password", own.Headers.Location?.OriginalString);
        var logged = await dashboard.QueryAsync(db =>
            db.AuditLog.SingleAsync(entry => entry.Actor == administrator.User.UserName && entry.Details.StartsWith("link"))
        );
        Assert.Equal($"user {user.UserName}", logged.Subject);
    }

    [Fact]
    public Task A_transaction_does_not_discard_unsaved_changes() =>
        dashboard.QueryAsync(db =>
        {
            db.Groups.Add(new Group { Name = "Unsaved" });
            return Assert.ThrowsAsync<InvalidOperationException>(() => db.InTransactionAsync(db.SaveChangesAsync, CancellationToken.None));
        });

    [Fact]
    public async Task The_sign_in_link_of_Development_does_not_work_in_Production()
    {
        var user = await dashboard.AddUserAsync();
        await dashboard.WithAsync(services =>
            services.GetRequiredService<AccountLinks>().StoreSignInAsync(user, "of-development", "test", CancellationToken.None)
        );
        await using var production = dashboard.Start(("environment", "Production"), ("SECRET_NAME", ""));
        using var visitor = production.NewVisitor();

        Assert.Contains(
            "This link no longer works",
            await visitor.ReadAsync("/admin/welcome?key=of-development"),
            StringComparison.Ordinal
        );
    }

    private async Task<(User User, string Key)> InviteAsync()
    {
        var user = await dashboard.AddUserAsync(added => added.Groups.Add(new Group { Name = DashboardFixture.NewName("team") }));
        await using var scope = dashboard.App.Services.CreateAsyncScope();
        return (
            user,
            await scope.ServiceProvider.GetRequiredService<AccountLinks>().CreateAsync(user, "test", null, CancellationToken.None)
        );
    }

    private Task<int> ChangeAsync(User user, Action<AdminDbContext, User> change) =>
        dashboard.QueryAsync(async db =>
        {
            change(db, await db.Users.Include(found => found.Groups).SingleAsync(found => found.Id == user.Id));
            return await db.SaveChangesAsync();
        });

    private async Task<bool> WorksAsync(string key)
    {
        using var guest = dashboard.NewVisitor();
        return (await guest.ReadAsync($"/admin/welcome?key={key}")).Contains("Choose a password", StringComparison.Ordinal);
    }
}

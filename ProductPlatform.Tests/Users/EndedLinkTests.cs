using Admin.Data.Auth;
using Admin.Data.Users;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Users;

/// <summary>Tests that the dashboard shows open invitations, and reports those that a form ends.</summary>
public sealed class EndedLinkTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    [Theory]
    [InlineData("name", "Another name", false)]
    [InlineData("username", "renamed", true)]
    [InlineData("email", "moved@example.org", true)]
    [InlineData("role", "Editor", true)]
    public async Task A_save_warns_exactly_if_it_ends_the_invitation(string field, string value, bool ends)
    {
        using var owner = await dashboard.VisitAsSuperuserAsync();
        var (user, link) = await InviteAsync(await FindRoleAsync("Viewer"));
        var address = $"/admin/users/{user.Id}";
        Assert.StartsWith("An invitation is open until", await ReadStateAsync(owner, address), StringComparison.Ordinal);
        Assert.Contains("invited", PageForm.ReadTexts(await owner.ReadAsync($"/admin/users?q={user.Email}"), "td .badge"));

        var form = await PageForm.OpenAsync(owner, address, ":has([name=stamp])");
        var page = await form.With((field, field == "role" ? $"{await FindRoleAsync(value)}" : value)).FollowAsync(owner);

        using var guest = dashboard.NewVisitor();
        Assert.Equal(ends, (await guest.ReadAsync(link)).Contains("This link no longer works", StringComparison.Ordinal));
        Assert.Equal(ends, PageForm.Parse(page).QuerySelector($".flash.warning a[href='{address}/link']") is not null);
        Assert.Equal(ends, await ReadStateAsync(owner, address) == "No invitation is open.");
    }

    [Fact]
    public async Task A_change_of_a_role_names_its_invited_users()
    {
        using var owner = await dashboard.VisitAsSuperuserAsync();
        var role = await AddRoleAsync();
        var (user, _) = await InviteAsync(role);
        await InviteAsync(await FindRoleAsync("Viewer"));

        var form = await PageForm.OpenAsync(owner, $"/admin/groups/{role}", ":has([name=permission])");
        var page = await form.With(("permission", "products.view")).FollowAsync(owner);

        Assert.Equal([$"The invitation of {user.UserName} no longer works. Create a new link"], ReadWarnings(page));
    }

    [Fact]
    public async Task The_deletion_of_a_role_counts_many_invited_users()
    {
        using var owner = await dashboard.VisitAsSuperuserAsync();
        var role = await AddRoleAsync();
        for (var number = 0; number < 6; number++)
            await InviteAsync(role);

        Assert.Equal(302, await owner.PostStatusAsync($"/admin/groups/{role}/delete"));

        Assert.StartsWith(
            "6 users need a new invitation",
            Assert.Single(ReadWarnings(await owner.ReadAsync("/admin/groups"))),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_set_password_reports_the_ended_link_and_a_replaced_link_does_not()
    {
        using var owner = await dashboard.VisitAsSuperuserAsync();
        var (user, _) = await InviteAsync(await FindRoleAsync("Viewer"));
        var address = $"/admin/users/{user.Id}";

        await owner.PostStatusAsync($"{address}/link");
        Assert.Empty(ReadWarnings(await owner.ReadAsync(address)));

        await owner.PostStatusAsync($"{address}/password", ("password", TestPassword.Text), ("again", TestPassword.Text));
        Assert.Contains("no longer works", Assert.Single(ReadWarnings(await owner.ReadAsync(address))), StringComparison.Ordinal);
    }

    private static string[] ReadWarnings(string page) => PageForm.ReadTexts(page, ".flashes .warning p");

    private static async Task<string> ReadStateAsync(Visitor owner, string address) =>
        Assert.Single(PageForm.ReadTexts(await owner.ReadAsync(address), "#open-link"));

    private Task<int> FindRoleAsync(string name) =>
        dashboard.QueryAsync(db => db.Groups.Where(group => group.Name == name).Select(group => group.Id).SingleAsync());

    private Task<int> AddRoleAsync() =>
        dashboard.QueryAsync(async db =>
        {
            var role = db.Groups.Add(new Group { Name = DashboardFixture.NewName("role") }).Entity;
            await db.SaveChangesAsync();
            return role.Id;
        });

    private async Task<(User User, string Link)> InviteAsync(int role)
    {
        var user = await dashboard.AddUserAsync();
        await dashboard.QueryAsync(async db =>
        {
            var stored = await db.Users.SingleAsync(found => found.Id == user.Id);
            stored.PasswordHash = null;
            stored.Groups.Add(await db.Groups.SingleAsync(group => group.Id == role));
            return await db.SaveChangesAsync();
        });
        await using var scope = dashboard.App.Services.CreateAsyncScope();
        var key = await scope.ServiceProvider.GetRequiredService<AccountLinks>().CreateAsync(user, "test", null, CancellationToken.None);
        return (user, $"/admin/welcome?key={key}");
    }
}

using Admin.Data.Users;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Users;

/// <summary>Tests what users change in their own accounts, and how the pages show their rights.</summary>
public sealed class OwnAccountTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    [Fact]
    public async Task An_administrator_becomes_a_viewer_only_after_a_confirmation()
    {
        var user = await AddMemberAsync(await FindRoleAsync("Administrator"));
        using var administrator = await dashboard.VisitAsync(user);
        var form = await OpenForm.OpenAsync(administrator, $"/admin/users/{user.Id}", "stamp");

        await form.Type("role", $"{await FindRoleAsync("Viewer")}").AssertRefusedAsync("You would lose permissions");
        Assert.Equal(200, await administrator.StatusAsync("/admin/users"));

        await form.Tick("giveUp").SaveAsync();
        Assert.Equal("Viewer", Assert.Single((await dashboard.ReadAsync(user.Id)).Groups).Name);
    }

    [Fact]
    public async Task The_page_of_the_own_role_asks_too_and_then_leads_to_the_overview()
    {
        var role = await dashboard.QueryAsync(async db =>
        {
            var added = db.Groups.Add(new Group { Name = "Keeper", Permissions = { new() { Permission = "groups.change" } } }).Entity;
            await db.SaveChangesAsync();
            return added.Id;
        });
        using var keeper = await dashboard.VisitAsync(await AddMemberAsync(role));
        var address = $"/admin/groups/{role}";
        await (await OpenForm.OpenAsync(keeper, address, "permission")).Type("name", "Keepers").SaveAsync();

        using var refused = await keeper.PostAsync(address, ("name", "Keepers"));
        Assert.NotNull(PageForm.Parse(await refused.Content.ReadAsStringAsync()).QuerySelector("[name=giveUp]"));
        using var saved = await keeper.PostAsync(address, ("name", "Keepers"), ("giveUp", "true"));

        Assert.Equal("/admin", saved.Headers.Location?.OriginalString);
        Assert.Equal(403, await keeper.StatusAsync(address));
    }

    [Fact]
    public async Task The_current_password_is_refused_as_the_new_one()
    {
        using var visitor = await dashboard.VisitAsync();
        var form = await OpenForm.OpenAsync(visitor, "/admin/password", "again");

        form.Type("current", TestPassword.Text).Type("password", TestPassword.Text).Type("again", TestPassword.Text);

        Assert.False(await form.SendAsync());
        Assert.Equal(TestPassword.Hash, (await dashboard.ReadAsync(visitor.User!.Id)).PasswordHash);
    }

    [Fact]
    public async Task The_language_and_the_time_zone_follow_the_account_and_not_the_browser()
    {
        var user = await AddMemberAsync(await FindRoleAsync("Administrator"));
        using var first = await dashboard.VisitAsync(user);
        await first.PostStatusAsync("/admin/account?handler=Settings", ("language", "fr"), ("zone", "Asia/Tokyo"));

        using var second = await dashboard.VisitAsync(user);
        var page = await second.ReadAsync($"/admin/users/{user.Id}");
        Assert.Contains("Asia/Tokyo", Assert.Single(PageForm.ReadTexts(page, ".zone-name")), StringComparison.Ordinal);
        Assert.Equal(["par Administrateur"], PageForm.ReadTexts(page, ".matrix .by").Distinct());

        await first.PostStatusAsync("/admin/logout");
        await first.SignInAsync((await dashboard.AddUserAsync()).UserName!, TestPassword.Text);
        Assert.Equal(["Times in UTC."], PageForm.ReadTexts(await first.ReadAsync("/admin/account"), ".zone-name"));
    }

    [Fact]
    public async Task The_sign_in_page_has_the_name_of_the_shop()
    {
        using var owner = await dashboard.VisitAsSuperuserAsync();
        await owner.PostStatusAsync("/admin/shop", ("name", "Tonwerk"));
        using var guest = dashboard.NewVisitor();

        Assert.Equal(
            ["Sign in · Tonwerk admin", "Tonwerk"],
            PageForm.ReadTexts(await guest.ReadAsync("/admin/login"), "title, .brand bdi")
        );
    }

    [Theory]
    [InlineData("products.view", false)]
    [InlineData("users.view", true)]
    public async Task The_list_marks_permissions_beyond_the_role(string permission, bool isMarked)
    {
        var user = await AddMemberAsync(await FindRoleAsync("Viewer"), permission);
        using var owner = await dashboard.VisitAsSuperuserAsync();

        var badges = PageForm.ReadTexts(await owner.ReadAsync($"/admin/users?q={user.Email}"), "td .badge");

        Assert.Equal(isMarked ? ["Viewer", "further permissions"] : ["Viewer"], badges);
    }

    [Theory]
    [InlineData("who=Élise Martin", true)]
    [InlineData("who=martin elise", true)]
    [InlineData("q=Élise", true)]
    [InlineData("who=Élise Moreau", false)]
    public async Task Changes_are_found_by_the_shown_name(string query, bool isFound)
    {
        var user = await dashboard.AddUserAsync(added => added.Name = "Élise Martin", "products.add", "audit.view", "products.view");
        using var elise = await dashboard.VisitAsync(user);
        await elise.PostStatusAsync("/admin/products/add", ("title", "Lamp"), ("image", "https://example.org/lamp.jpg"));

        var page = PageForm.Parse(await elise.ReadAsync($"/admin/changes?{query}"));

        // The sign-in is in the audit log, and the product in the history.
        Assert.Equal(isFound ? 2 : 0, page.QuerySelectorAll($"td a[title='{user.UserName}']").Length);
    }

    private Task<int> FindRoleAsync(string name) =>
        dashboard.QueryAsync(db => db.Groups.Where(group => group.Name == name).Select(group => group.Id).SingleAsync());

    private async Task<User> AddMemberAsync(int role, params string[] permissions)
    {
        var user = await dashboard.AddUserAsync(null, permissions);
        await dashboard.QueryAsync(db =>
            db.Database.ExecuteSqlAsync($"INSERT INTO user_groups (user_id, group_id) VALUES ({user.Id}, {role})")
        );
        return user;
    }
}

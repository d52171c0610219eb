using Microsoft.EntityFrameworkCore;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Users.Browser;

public sealed class GroupTests(AccountsFixture accounts) : IClassFixture<AccountsFixture>
{
    [Fact]
    public async Task A_group_grants_its_selected_permissions()
    {
        var name = DashboardFixture.NewName("editors");
        await using var tab = await accounts.OpenAsSuperuserAsync(script: false);
        await tab.GoAsync("/admin/groups");
        await tab.Link("Add role").ClickAsync();
        await tab.Page.FillAsync("[name=name]", name);
        await tab.Field("Can add product").CheckAsync();
        await tab.Field("Can change product").CheckAsync();
        await tab.Button("Save").ClickAsync();
        await Expect(tab.Message).ToHaveTextAsync($"The role {name} was added.");
        Assert.Equal(["products.add", "products.change"], await GrantsAsync(name));

        await tab.Message.GetByRole(Microsoft.Playwright.AriaRole.Link).ClickAsync();
        await tab.Field("Can add product").UncheckAsync();
        await tab.Button("Save").ClickAsync();
        await Expect(tab.Message).ToHaveTextAsync($"The role {name} was changed.");
        Assert.Equal(["products.change"], await GrantsAsync(name));
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task A_duplicate_name_is_reported_beside_its_field()
    {
        var taken = await accounts.AddGroupAsync();
        await using var tab = await accounts.OpenAsSuperuserAsync();
        await tab.GoAsync("/admin/groups/add");
        await tab.Page.FillAsync("[name=name]", taken.Name);
        await tab.Button("Save").ClickAsync();

        await Expect(tab.Page.Locator(".field .errors")).ToHaveTextAsync("A role with that name already exists.");
        await tab.AssertAccessibleAsync();
    }

    [Fact]
    public async Task Deleting_a_group_shows_which_users_lose_permissions_and_keeps_the_users()
    {
        var group = await accounts.AddGroupAsync("products.view");
        var user = await accounts.Dashboard.AddUserAsync();
        await accounts.Dashboard.QueryAsync(async db =>
        {
            (await db.Users.Include(found => found.Groups).SingleAsync(found => found.Id == user.Id)).Groups.Add(
                await db.Groups.SingleAsync(found => found.Id == group.Id)
            );
            return await db.SaveChangesAsync();
        });
        await using var tab = await accounts.OpenAsSuperuserAsync();
        await tab.GoAsync($"/admin/groups/{group.Id}");
        await Expect(tab.Page.Locator("aside")).ToContainTextAsync("1 user has this role.");
        await tab.Link("Delete…").ClickAsync();
        await Expect(tab.Page.Locator("main")).ToContainTextAsync("1 user loses the 1 permission that it gives.");
        await tab.Button("Delete role").ClickAsync();

        await Expect(tab.Message).ToHaveTextAsync($"The role {group.Name} was deleted.");
        Assert.Empty((await accounts.Dashboard.ReadAsync(user.Id)).Groups);
        tab.AssertNoErrors();
    }

    private Task<List<string>> GrantsAsync(string name) =>
        accounts.Dashboard.QueryAsync(db =>
            db.Groups.Where(group => group.Name == name)
                .SelectMany(group => group.Permissions)
                .Select(grant => grant.Permission)
                .OrderBy(permission => permission)
                .ToListAsync()
        );
}

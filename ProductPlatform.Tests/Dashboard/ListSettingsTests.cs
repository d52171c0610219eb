using System.Net;
using Admin.Data.Lists;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Dashboard;

/// <summary>Tests the owner, the maximum number and the redirects of saved filters.</summary>
public sealed class ListSettingsTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    [Fact]
    public async Task A_user_cannot_see_rename_or_delete_filters_of_others()
    {
        using var owner = await dashboard.VisitAsync("products.view");
        using var other = await dashboard.VisitAsync("products.view");
        await SaveAsync(owner, "secret plans", "?q=x");
        var filter = await FindAsync(owner, "secret plans");

        Assert.DoesNotContain("secret plans", await other.ReadAsync("/admin/products"), StringComparison.Ordinal);
        await other.PostAsync("/admin/lists?handler=Rename", ("id", $"{filter!.Id}"), ("name", "stolen"));
        await other.PostAsync("/admin/lists?handler=Delete", ("id", $"{filter.Id}"));
        Assert.NotNull(await FindAsync(owner, "secret plans"));
    }

    [Fact]
    public async Task The_number_of_filters_is_limited_and_the_same_name_replaces_a_filter()
    {
        using var visitor = await dashboard.VisitAsync("products.view");
        await Task.WhenAll(Enumerable.Range(0, SavedFilters.MaxPerUser + 6).Select(number => SaveAsync(visitor, $"n{number}", "?q=x")));
        Assert.Equal(SavedFilters.MaxPerUser, await CountAsync(visitor));

        // The message is in a cookie, and after concurrent requests it's that of whichever response arrived last.
        await SaveAsync(visitor, "one more", "?q=x");
        Assert.Contains($"You have {SavedFilters.MaxPerUser} filters.", await visitor.ReadAsync("/admin/lists"), StringComparison.Ordinal);

        var kept = (await FindAllAsync(visitor))[0].Name;
        await SaveAsync(visitor, kept, "?sort=title&page=7&q=%20y");
        Assert.Equal("?q=y&sort=title", (await FindAsync(visitor, kept))!.Query);
        Assert.Equal(SavedFilters.MaxPerUser, await CountAsync(visitor));
    }

    [Theory]
    [InlineData("nothing", "?q=x", "name", HttpStatusCode.NotFound, null)]
    [InlineData("products", "https://example.org/?q=x", "name", HttpStatusCode.Redirect, "/admin/products")]
    [InlineData("products", "?page=2", "name", HttpStatusCode.Redirect, "/admin/products")]
    [InlineData("products", "?q=x", " ", HttpStatusCode.Redirect, "/admin/products?q=x")]
    [InlineData("users", "?q=%E2%82%AC%0D%0Aset-cookie:x", "name", HttpStatusCode.Redirect, "/admin/users?q=%E2%82%AC%0D%0Aset-cookie%3Ax")]
    public async Task Saving_a_filter_redirects_only_to_its_list(
        string list,
        string query,
        string name,
        HttpStatusCode status,
        string? address
    )
    {
        using var visitor = await dashboard.VisitAsync("products.view", "users.view");
        using var answer = await visitor.PostAsync("/admin/lists?handler=Save", ("list", list), ("name", name), ("filter", query));
        Assert.Equal(status, answer.StatusCode);
        Assert.Equal(address, answer.Headers.Location?.OriginalString);
    }

    [Fact]
    public async Task Deleting_an_account_deletes_its_filters()
    {
        var user = await dashboard.AddUserAsync(null, "products.view");
        using var visitor = await dashboard.VisitAsync(user);
        await SaveAsync(visitor, "mine", "?q=x");
        Assert.Equal(1, await CountAsync(visitor));

        await dashboard.QueryAsync(db => db.Users.Where(found => found.Id == user.Id).ExecuteDeleteAsync());
        Assert.Equal(0, await CountAsync(visitor));
    }

    private static async Task SaveAsync(Visitor visitor, string name, string query)
    {
        using var answer = await visitor.PostAsync("/admin/lists?handler=Save", ("list", "products"), ("name", name), ("filter", query));
        Assert.Equal(HttpStatusCode.Redirect, answer.StatusCode);
    }

    private async Task<SavedFilter?> FindAsync(Visitor visitor, string name) =>
        (await FindAllAsync(visitor)).SingleOrDefault(filter => filter.Name == name);

    private Task<List<SavedFilter>> FindAllAsync(Visitor visitor) =>
        dashboard.QueryAsync(db => db.SavedFilters.AsNoTracking().Where(filter => filter.UserId == visitor.User!.Id).ToListAsync());

    private async Task<int> CountAsync(Visitor visitor) => (await FindAllAsync(visitor)).Count;
}

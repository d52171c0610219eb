using System.Net;
using System.Text.RegularExpressions;
using Admin.Data.Auth;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Users;

/// <summary>Tests invitations and other links that work once.</summary>
public sealed partial class AccountLinkTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private const string Password = "Chosen-by-the-guest-1";

    [Fact]
    public async Task An_invited_editor_chooses_a_password_and_can_change_products()
    {
        using var superuser = await dashboard.VisitAsSuperuserAsync();
        var editor = await FindGroupAsync("Editor");
        var email = $"{DashboardFixture.NewName("guest")}@example.org";

        using var added = await superuser.PostAsync("/admin/users/add", ("name", "Guest"), ("email", email), ("role", $"{editor}"));
        var link = await ReadLinkAsync(superuser, added);
        using var guest = dashboard.NewVisitor();
        var page = await guest.ReadAsync(link);
        Assert.Contains($"You sign in with the user name {email}.", page, StringComparison.Ordinal);
        var key = link.Split("key=")[1];
        Assert.Equal(200, await guest.PostStatusAsync("/admin/welcome", ("key", key), ("password", "password"), ("again", "password")));
        Assert.Equal(302, await guest.PostStatusAsync("/admin/welcome", ("key", key), ("password", Password), ("again", Password)));

        Assert.Equal(200, await guest.StatusAsync("/admin/products/add"));
        Assert.Equal(403, await guest.StatusAsync("/admin/users"));
        using var later = dashboard.NewVisitor();
        Assert.Contains("This link no longer works", await later.ReadAsync(link), StringComparison.Ordinal);
        Assert.Equal("/admin", await later.SignInAsync(email, Password));
    }

    [Fact]
    public async Task A_new_link_replaces_the_earlier_one_and_an_expired_link_does_not_work()
    {
        var user = await dashboard.AddUserAsync();
        using var superuser = await dashboard.VisitAsSuperuserAsync();
        var links = new List<string>();
        for (var number = 0; number < 2; number++)
        {
            using var created = await superuser.PostAsync($"/admin/users/{user.Id}/link");
            links.Add(await ReadLinkAsync(superuser, created));
        }

        using var guest = dashboard.NewVisitor();
        Assert.Contains("This link no longer works", await guest.ReadAsync(links[0]), StringComparison.Ordinal);
        Assert.Contains("Choose a password", await guest.ReadAsync(links[1]), StringComparison.Ordinal);
        await dashboard.QueryAsync(db =>
            db.AccountLinks.Where(link => link.UserId == user.Id)
                .ExecuteUpdateAsync(set => set.SetProperty(link => link.ExpiresAt, DateTime.UtcNow.AddSeconds(-1)))
        );
        Assert.Contains("This link no longer works", await guest.ReadAsync(links[1]), StringComparison.Ordinal);
    }

    [Fact]
    public async Task There_is_no_link_for_an_account_that_cannot_sign_in()
    {
        var user = await dashboard.AddUserAsync(added => added.IsStaff = false);
        using var superuser = await dashboard.VisitAsSuperuserAsync();

        Assert.Contains(
            "This account cannot sign in.",
            await superuser.ReadAsync($"/admin/users/{user.Id}/link"),
            StringComparison.Ordinal
        );
        Assert.Equal(200, await superuser.PostStatusAsync($"/admin/users/{user.Id}/link"));
        Assert.False(await dashboard.QueryAsync(db => db.AccountLinks.AnyAsync(link => link.UserId == user.Id)));
    }

    [Fact]
    public async Task The_link_of_a_development_start_signs_in_once_and_only_with_GET()
    {
        var user = await dashboard.AddUserAsync();
        var key = Guid.NewGuid().ToString("N");
        await dashboard.WithAsync(services =>
            services.GetRequiredService<AccountLinks>().StoreSignInAsync(user, key, "test", CancellationToken.None)
        );
        using var developer = dashboard.NewVisitor();
        using var preview = await developer.Http.SendAsync(new HttpRequestMessage(HttpMethod.Head, $"/admin/welcome?key={key}"));
        Assert.Equal(302, await developer.StatusAsync("/admin"));

        Assert.Equal(302, await developer.StatusAsync($"/admin/welcome?key={key}"));

        Assert.Equal(200, await developer.StatusAsync("/admin"));
        using var other = dashboard.NewVisitor();
        Assert.Equal(200, await other.StatusAsync($"/admin/welcome?key={key}"));
        Assert.Equal(302, await other.StatusAsync("/admin"));
    }

    [Fact]
    public async Task Nobody_can_invite_someone_with_more_rights()
    {
        using var manager = await dashboard.VisitAsync("users.add", "users.change", "users.view", "products.view");
        var (administrator, viewer) = (await FindGroupAsync("Administrator"), await FindGroupAsync("Viewer"));
        var superuser = await dashboard.AddUserAsync(user => user.IsSuperuser = true);

        Task<int> AddAsync(int role) =>
            manager.PostStatusAsync("/admin/users/add", ("name", "A"), ("email", $"{Guid.NewGuid():N}@example.org"), ("role", $"{role}"));

        Assert.Equal(403, await AddAsync(administrator));
        Assert.Equal(302, await AddAsync(viewer));
        Assert.Equal(403, await manager.PostStatusAsync($"/admin/users/{superuser.Id}/link"));
    }

    private Task<int> FindGroupAsync(string name) =>
        dashboard.QueryAsync(db => db.Groups.Where(group => group.Name == name).Select(group => group.Id).SingleAsync());

    private static async Task<string> ReadLinkAsync(Visitor visitor, HttpResponseMessage created)
    {
        var page = await visitor.ReadAsync(created.Headers.Location!.OriginalString);
        return new Uri(WebUtility.HtmlDecode(Link().Match(page).Groups[1].Value)).PathAndQuery;
    }

    [GeneratedRegex("<code id=\"link\">([^<]+)</code>")]
    private static partial Regex Link();
}

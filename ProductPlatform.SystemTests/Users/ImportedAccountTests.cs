using System.Net;
using Admin.Data.Import;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Users;

/// <summary>
/// Tests imported accounts from Django whose names or email addresses are invalid for new accounts. They can still be changed.
/// </summary>
[Trait("Category", "BothServers")]
public sealed class ImportedAccountTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    public static TheoryData<string, string> Accounts =>
        new()
        {
            { "josé", "jose@example.org" },
            { "Зоя", "zoya at example.org" },
            { "田中", "a@b@c" },
            { "anna.müller", "anna müller@example.org" },
            { "two words", "nobody" },
        };

    [Theory]
    [MemberData(nameof(Accounts))]
    public async Task An_imported_account_can_be_changed_and_deactivated_and_can_get_a_password(string name, string email)
    {
        var id = await ImportAsync(name, email);
        using var chief = await dashboard.VisitAsSuperuserAsync();

        Assert.Equal(302, await SaveAsync(chief, id, name, "Another Name", email, "active", "staff"));
        Assert.Equal(302, await chief.PostStatusAsync($"/admin/users/{id}/password", ("password", Password), ("again", Password)));
        using (var person = dashboard.NewVisitor())
        {
            Assert.Equal("/admin", await person.SignInAsync(name, Password));
            Assert.Equal(
                302,
                await person.PostStatusAsync("/admin/password", ("current", Password), ("password", Other), ("again", Other))
            );
            Assert.Equal(302, await SaveAsync(chief, id, name, "Another Name", email));
            Assert.Equal(302, await person.StatusAsync("/admin"));
        }

        var user = await dashboard.ReadAsync(id);
        Assert.Equal((name, "Another Name", email, false), (user.UserName, user.Name, user.Email, user.IsActive));
    }

    [Fact]
    public async Task A_new_name_of_an_imported_account_must_be_valid()
    {
        var id = await ImportAsync("zoë", "zoe@example.org");
        using var chief = await dashboard.VisitAsSuperuserAsync();

        Assert.Equal(200, await SaveAsync(chief, id, "zoé", "Zoe", "zoe@example.org", "active"));
        Assert.Equal(200, await SaveAsync(chief, id, "zoë", "Zoe", "zoe at example.org", "active"));
        Assert.Equal("zoë", (await dashboard.ReadAsync(id)).UserName);
    }

    [Fact]
    public async Task A_user_without_a_user_name_can_be_deactivated()
    {
        var email = $"{Guid.NewGuid():N}@example.org";
        await dashboard.QueryAsync(db => db.Database.ExecuteSqlAsync($"INSERT INTO users (name, email) VALUES ('Ann', {email})"));
        var id = await dashboard.QueryAsync(db => db.Users.Where(user => user.Email == email).Select(user => user.Id).SingleAsync());
        using var chief = await dashboard.VisitAsSuperuserAsync();

        Assert.Equal(302, await SaveAsync(chief, id, "", "Ann", email));
        Assert.False((await dashboard.ReadAsync(id)).IsActive);
    }

    [Fact]
    public async Task An_error_of_a_hidden_field_is_shown_above_the_form()
    {
        var id = (await dashboard.AddUserAsync()).Id;
        using var chief = await dashboard.VisitAsSuperuserAsync();

        using var response = await chief.PostAsync(
            $"/admin/users/{id}",
            ("username", "a"),
            ("name", "b"),
            ("email", "c@d"),
            ("group", "x")
        );

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        Assert.Matches("role=\"alert\"><p>[^<]*x[^<]*not valid", WebUtility.HtmlDecode(await response.Content.ReadAsStringAsync()));
    }

    private const string Password = "correct horse battery";
    private const string Other = "battery horse correct";

    private async Task<int> ImportAsync(string name, string email)
    {
        var account = new DjangoAccount(null, name, new string('n', 301), email, "!", true, false, true, DateTime.UtcNow, null, [], []);
        await dashboard.WithAsync(async services =>
        {
            var import = ActivatorUtilities.CreateInstance<DjangoAccountImport>(services);
            Assert.Equal(1, (await import.StoreAsync(account, CancellationToken.None)).Added);
        });
        return await dashboard.QueryAsync(db => db.Users.Where(user => user.Email == email).Select(user => user.Id).SingleAsync());
    }

    private static async Task<int> SaveAsync(Visitor chief, int id, string username, string name, string email, params string[] flags)
    {
        var path = $"/admin/users/{id}";
        return await chief.PostStatusAsync(
            path,
            [
                ("stamp", await chief.FieldAsync(path, "stamp")),
                ("username", username),
                ("name", name),
                ("email", email),
                .. flags.Select(flag => (flag, "true")),
            ]
        );
    }
}

using Admin.Api.Dashboard.SignIn;
using Admin.Application.SignIn;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc.ViewFeatures;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.TestEnvironment;
using static ProductPlatform.SystemTests.SignIn.Providers.ProviderFixture;

namespace ProductPlatform.SystemTests.SignIn.Providers;

/// <summary>Tests how existing accounts are connected with people at an OpenID Connect provider.</summary>
[Trait("Category", "BothServers")]
public sealed class ProviderConnectionTests(ProviderFixture contoso) : IClassFixture<ProviderFixture>
{
    [Fact]
    public async Task An_existing_account_is_connected_if_the_provider_has_verified_the_address()
    {
        var person = NewPerson("everybody");
        var user = await contoso.Dashboard.AddUserAsync(existing => existing.Email = Email(person), "products.view");
        using var visitor = contoso.App.NewVisitor();

        Assert.Equal("/admin", await contoso.SignInAsync(visitor, person));

        Assert.Contains(user.UserName!, await visitor.ReadAsync("/admin/account"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_imported_account_without_a_security_stamp_is_connected()
    {
        var person = NewPerson("everybody");
        var user = await contoso.Dashboard.AddUserAsync(existing => existing.Email = Email(person), "products.view");
        await contoso.Dashboard.QueryAsync(db =>
            db.Users.Where(imported => imported.Id == user.Id)
                .ExecuteUpdateAsync(set => set.SetProperty(imported => imported.SecurityStamp, (string?)null))
        );
        using var visitor = contoso.App.NewVisitor();

        Assert.Equal("/admin", await contoso.SignInAsync(visitor, person));
    }

    [Fact]
    public async Task Two_people_with_the_same_address_do_not_get_the_same_account()
    {
        var first = Unverified(NewPerson("everybody"));
        using var visitor = contoso.App.NewVisitor();
        Assert.Equal("/admin", await contoso.SignInAsync(visitor, first));

        foreach (var second in new[] { NewPerson("shop-editors"), Unverified(NewPerson("shop-editors")) })
        {
            using var other = contoso.App.NewVisitor();
            Assert.StartsWith(
                $"The account for {Email(first)} is already connected with another user of Contoso.",
                await contoso.SignInAsync(other, With(second, "email", Email(first))),
                StringComparison.Ordinal
            );
        }

        Assert.Equal("Viewer", Assert.Single((await contoso.FindAsync(first)).Groups).Name);
    }

    [Fact]
    public async Task A_user_name_is_not_a_verified_address()
    {
        var user = await contoso.Dashboard.AddUserAsync();
        var person = NewPerson("everybody").Where(claim => claim.Type != "email").Append(("preferred_username", user.Email!));
        using var visitor = contoso.App.NewVisitor();

        var message = await contoso.SignInAsync(visitor, [.. person]);

        Assert.StartsWith($"There is already an account for {user.Email}.", message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_account_keeps_its_groups_if_the_provider_has_no_role_for_it()
    {
        var person = NewPerson("cleaners");
        await contoso.AddEditorAsync(Email(person));
        using var visitor = contoso.App.NewVisitor();

        var message = await contoso.SignInAsync(visitor, person);

        Assert.StartsWith($"You signed in to Contoso as {Email(person)}, but", message, StringComparison.Ordinal);
        await contoso.AssertIsEditorAsync(person);
    }

    [Fact]
    public async Task Without_a_verified_address_the_user_chooses_to_connect_the_account_with_its_password()
    {
        var person = Unverified(NewPerson("everybody"));
        var user = await contoso.Dashboard.AddUserAsync(existing => existing.Email = Email(person));
        using var visitor = contoso.App.NewVisitor();

        var (address, page) = await contoso.FollowAsync(visitor, person, "/admin/products/add");
        Assert.Contains($"There is already an account for {Email(person)}.", page, StringComparison.Ordinal);
        Assert.Matches($"Connect my account with Contoso \\(Person \\d+, {Email(person)}\\)", page);
        Assert.Null(await ConnectAsync(visitor, user, "wrong"));
        Assert.Equal("/admin", await ConnectAsync(visitor, user));

        Assert.Equal("/admin/login?next=%2Fadmin%2Fproducts%2Fadd", address.PathAndQuery);
        var next = await visitor.ReadAsync("/admin");
        Assert.Contains("you can also sign in with Contoso", next, StringComparison.Ordinal);
        Assert.DoesNotContain("src=\"/admin/saved", next, StringComparison.Ordinal);
        using var later = contoso.App.NewVisitor();
        Assert.Equal("/admin", await contoso.SignInAsync(later, person));
        Assert.Contains(user.UserName!, await later.ReadAsync("/admin/account"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_next_user_of_the_browser_is_not_connected()
    {
        var person = Unverified(NewPerson("everybody"));
        var user = await contoso.Dashboard.AddUserAsync(existing => existing.Email = Email(person));
        var other = await contoso.Dashboard.AddUserAsync();
        using var visitor = contoso.App.NewVisitor();
        var message = await contoso.SignInAsync(visitor, person);

        // The user doesn't select the check box.
        Assert.Equal("/admin", await visitor.SignInAsync(user.UserName!, TestPassword.Text));
        using var second = contoso.App.NewVisitor();
        Assert.Equal(message, await contoso.SignInAsync(second, person));

        // The password belongs to another account.
        Assert.Equal("/admin", await ConnectAsync(second, other));
        Assert.Contains("Your account was not connected.", await second.ReadAsync("/admin"), StringComparison.Ordinal);
        using var third = contoso.App.NewVisitor();
        Assert.Equal(message, await contoso.SignInAsync(third, person));
    }

    [Fact]
    public void The_choice_to_connect_an_account_expires()
    {
        var data = contoso.Dashboard.App.Services.GetRequiredService<ITempDataDictionaryFactory>().GetTempData(new DefaultHttpContext());
        var identity = new ProviderIdentity("https://contoso.example", "1", "Ann", "ann@contoso.example", false, []);
        var now = DateTimeOffset.UtcNow;

        PendingLogin.Store(data, new Admin.Data.Users.User { Name = "Ann" }, identity, now);

        Assert.Equal("Ann, ann@contoso.example", PendingLogin.Find(data, now.AddMinutes(9))?.Person);
        Assert.Null(PendingLogin.Find(data, now.AddMinutes(11)));
    }

    [Fact]
    public async Task Users_and_administrators_can_disconnect_an_account()
    {
        var person = NewPerson("everybody");
        var user = await contoso.Dashboard.AddUserAsync(existing => existing.Email = Email(person), "products.view");
        using var administrator = await contoso.Dashboard.VisitAsSuperuserAsync();
        foreach (var isUser in new[] { true, false })
        {
            using var visitor = contoso.App.NewVisitor();
            Assert.Equal("/admin", await contoso.SignInAsync(visitor, person));
            var (client, path) = isUser ? (visitor, "/admin/account") : (administrator, $"/admin/users/{user.Id}");
            Assert.Contains("Connected accounts", await client.ReadAsync(path), StringComparison.Ordinal);

            var fields = new[] { ("issuer", await client.FieldAsync(path, "issuer")), ("subject", person[0].Value) };
            Assert.Equal(302, await client.PostStatusAsync($"{path}?handler=Disconnect", fields));

            Assert.DoesNotContain("Connected accounts", await client.ReadAsync(path), StringComparison.Ordinal);
            Assert.Equal(isUser ? 200 : 302, await visitor.StatusAsync("/admin/account"));
        }

        var actors = await contoso.Dashboard.QueryAsync(db =>
            db.AuditLog.Where(entry => entry.Subject == $"user {user.UserName}" && entry.Details.StartsWith("disconnected"))
                .OrderBy(entry => entry.Id)
                .Select(entry => entry.Actor)
                .ToListAsync()
        );
        Assert.Equal([user.UserName!, administrator.User!.UserName!], actors);
    }

    [Fact]
    public async Task After_a_change_of_the_provider_users_without_a_password_need_an_administrator()
    {
        var person = Unverified(NewPerson("everybody"));
        var user = await contoso.Dashboard.AddUserAsync(existing => existing.Email = Email(person));
        await contoso.Dashboard.QueryAsync(db =>
            db.Users.Where(existing => existing.Id == user.Id)
                .ExecuteUpdateAsync(set => set.SetProperty(existing => existing.PasswordHash, (string?)null))
        );
        using var visitor = contoso.App.NewVisitor();

        Assert.Equal(
            $"There is already an account for {Email(person)}, but it has no password. Ask an administrator for a link to choose one.",
            await contoso.SignInAsync(visitor, person)
        );
    }

    /// <summary>Signs in with a password and selects the check box that connects the account. Returns the redirect.</summary>
    private static async Task<string?> ConnectAsync(Visitor visitor, Admin.Data.Users.User user, string password = TestPassword.Text)
    {
        using var response = await visitor.PostAsync(
            "/admin/login",
            ("username", user.UserName!),
            ("password", password),
            ("connect", "true")
        );
        return response.Headers.Location?.OriginalString;
    }
}

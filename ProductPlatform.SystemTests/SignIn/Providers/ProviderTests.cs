using System.Web;
using Admin.Data.Audit;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Options;
using ProductPlatform.TestEnvironment;
using static ProductPlatform.SystemTests.SignIn.Providers.ProviderFixture;

namespace ProductPlatform.SystemTests.SignIn.Providers;

/// <summary>Tests the sign-in with an OpenID Connect provider.</summary>
[Trait("Category", "BothServers")]
public sealed class ProviderTests(ProviderFixture contoso) : IClassFixture<ProviderFixture>
{
    [Fact]
    public async Task The_first_sign_in_adds_an_account_and_each_one_updates_the_role()
    {
        using var visitor = contoso.App.NewVisitor();
        Assert.Contains("Sign in with Contoso", await visitor.ReadAsync("/admin/login"), StringComparison.Ordinal);
        var person = NewPerson("everybody", "Web Team");

        Assert.Equal("/admin/products/add", await contoso.SignInAsync(visitor, person, "/admin/products/add"));

        Assert.DoesNotContain("AspNetCore", visitor.CookieHeader, StringComparison.Ordinal);
        var added = await contoso.FindAsync(person);
        Assert.Equal(["Editor", "Viewer"], added.Groups.Select(group => group.Name).Order());
        Assert.Contains("Person", await visitor.ReadAsync("/admin/account"), StringComparison.Ordinal);

        person = [.. person.Where(claim => claim.Value != "Web Team")];
        using var later = contoso.App.NewVisitor();
        Assert.Equal("/admin", await contoso.SignInAsync(later, person));
        Assert.Equal(403, await later.StatusAsync("/admin/products/add"));
        Assert.Equal(403, await visitor.StatusAsync("/admin/products/add"));
        AuditKind[] kinds = [AuditKind.SignedIn, AuditKind.UserAdded, AuditKind.UserChanged];
        Assert.Subset(await ReadAuditAsync(added.Label), kinds.ToHashSet());
    }

    [Fact]
    public async Task A_person_without_a_role_gets_an_explanation_and_no_account()
    {
        using var visitor = contoso.App.NewVisitor();
        var person = NewPerson("cleaners");

        var message = await contoso.SignInAsync(visitor, person);

        Assert.StartsWith($"You signed in to Contoso as {Email(person)}, but this account has no role", message, StringComparison.Ordinal);
        Assert.False(await contoso.Dashboard.QueryAsync(db => db.Users.AnyAsync(user => user.Email == Email(person))));
        Assert.Equal([AuditKind.SignInRefused], await ReadAuditAsync(Email(person)));
    }

    [Fact]
    public async Task If_the_provider_has_no_roles_everybody_starts_with_the_default_and_administrators_change_it()
    {
        await using var app = contoso.Start(("OpenIdConnect:DefaultRole", "Viewer"), ("OpenIdConnect:AllowedDomains", "*"));
        using var visitor = app.NewVisitor();
        var person = NewPerson();
        await contoso.SignInAsync(visitor, person);
        Assert.Equal("Viewer", Assert.Single((await contoso.FindAsync(person)).Groups).Name);
        await contoso.Dashboard.QueryAsync(async db =>
        {
            var user = await db.Users.Include(user => user.Groups).SingleAsync(user => user.Email == Email(person));
            user.Groups.Clear();
            user.Groups.Add(await db.Groups.SingleAsync(group => group.Name == "Editor"));
            return await db.SaveChangesAsync();
        });

        await contoso.SignInAsync(visitor, person);

        Assert.Equal("Editor", Assert.Single((await contoso.FindAsync(person)).Groups).Name);
    }

    [Fact]
    public async Task A_user_who_loses_the_role_loses_all_sessions()
    {
        using var visitor = contoso.App.NewVisitor();
        var person = NewPerson("everybody");
        await contoso.SignInAsync(visitor, person);
        Assert.Equal(200, await visitor.StatusAsync("/admin/products"));

        using var later = contoso.App.NewVisitor();
        await contoso.SignInAsync(later, [.. person.Where(claim => claim.Type != "groups")]);

        Assert.Equal(302, await visitor.StatusAsync("/admin/products"));
    }

    [Fact]
    public async Task A_disabled_account_stays_out()
    {
        using var visitor = contoso.App.NewVisitor();
        var person = NewPerson("everybody");
        await contoso.SignInAsync(visitor, person);
        await contoso.Dashboard.QueryAsync(db =>
            db.Users.Where(user => user.Email == Email(person)).ExecuteUpdateAsync(set => set.SetProperty(user => user.IsActive, false))
        );

        using var later = contoso.App.NewVisitor();
        Assert.Equal("Your account is turned off. Ask an administrator.", await contoso.SignInAsync(later, person));
        Assert.Equal(302, await later.StatusAsync("/admin"));
    }

    [Fact]
    public async Task An_account_keeps_its_groups_if_a_role_in_the_settings_does_not_exist()
    {
        var person = NewPerson("shop-editors");
        await contoso.AddEditorAsync(Email(person));
        using var visitor = contoso.App.NewVisitor();
        Assert.Equal("/admin", await contoso.SignInAsync(visitor, person));
        await using var app = contoso.Start(("OpenIdConnect:RoleClaim", "groups"), ("OpenIdConnect:Roles:Editr", "shop-editors"));
        using var later = app.NewVisitor();

        var message = await contoso.SignInAsync(later, person);

        Assert.Equal("The roles of the dashboard are not configured correctly. Ask an administrator.", message);
        await contoso.AssertIsEditorAsync(person);
    }

    [Fact]
    public async Task A_sign_in_that_the_provider_refuses_can_be_repeated()
    {
        using var visitor = contoso.App.NewVisitor();

        var (address, page) = await contoso.FollowAsync(visitor, person: null, "/admin/products/add");

        Assert.Contains("Contoso refused the sign-in, or you cancelled it.", page, StringComparison.Ordinal);
        Assert.Equal("/admin/login?next=%2Fadmin%2Fproducts%2Fadd", address.PathAndQuery);
        foreach (var query in new[] { "", "?code=1", "?state=1&code=1", "?error=server_error" })
            Assert.Equal(302, await visitor.StatusAsync($"/admin/login/callback{query}"));
    }

    [Fact]
    public async Task An_unreachable_provider_does_not_affect_the_start_and_the_password()
    {
        await using var app = contoso.Start(("OpenIdConnect:Authority", "http://127.0.0.1:1"));
        using var visitor = app.NewVisitor();

        Assert.Equal("Contoso is not responding. Try again later.", await contoso.SignInAsync(visitor, NewPerson("everybody")));
        var user = await contoso.Dashboard.AddUserAsync();
        Assert.Equal("/admin", await visitor.SignInAsync(user.UserName!, TestPassword.Text));
    }

    [Fact]
    public async Task Behind_a_proxy_the_provider_gets_the_public_address()
    {
        await using var app = contoso.Start(("Proxy:PublicAddress", "https://admin.shop.example"));
        using var visitor = app.NewVisitor();

        using var response = await visitor.GetAsync("/admin/login?handler=Provider");

        var query = HttpUtility.ParseQueryString(response.Headers.Location!.Query);
        Assert.Equal("https://admin.shop.example/admin/login/callback", query["redirect_uri"]);
        Assert.Equal("S256", query["code_challenge_method"]);
        Assert.All(response.Headers.GetValues("Set-Cookie"), cookie => Assert.Contains("; secure;", cookie, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("OpenIdConnect:ClientId", "")]
    [InlineData("OpenIdConnect:AllowedDomains", "@contoso.example")]
    [InlineData("OpenIdConnect:Authority", "login.contoso.example")]
    public void Incomplete_settings_stop_the_start(string key, string value) =>
        Assert.Throws<OptionsValidationException>(() => contoso.Start((key, value)));

    private Task<HashSet<AuditKind>> ReadAuditAsync(string label) =>
        contoso.Dashboard.QueryAsync(db => db.AuditLog.Where(entry => entry.Actor == label).Select(entry => entry.Kind).ToHashSetAsync());
}

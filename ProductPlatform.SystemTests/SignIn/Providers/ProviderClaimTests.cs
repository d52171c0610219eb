using System.Security.Claims;
using System.Web;
using Admin.Application.SignIn;
using ProductPlatform.TestEnvironment;
using static ProductPlatform.SystemTests.SignIn.Providers.ProviderFixture;

namespace ProductPlatform.SystemTests.SignIn.Providers;

/// <summary>Tests the claims, sessions and errors of different OpenID Connect providers.</summary>
[Trait("Category", "BothServers")]
public sealed class ProviderClaimTests(ProviderFixture contoso) : IClassFixture<ProviderFixture>
{
    [Theory]
    [InlineData(false, "", "email=a@other.example email_verified=true")]
    [InlineData(false, "", "iss=https://accounts.google.com hd=other.example")]
    [InlineData(true, "*", "email=a@other.example")]
    [InlineData(false, "*", "iss=https://accounts.google.com email=a@gmail.com email_verified=true")]
    [InlineData(false, "*", "tid=9188040d-6c67-4c5b-b112-36a304b66dad")]
    [InlineData(false, "*", "idp=live.com")]
    [InlineData(true, "a.example, shop.example", "email=a@Shop.Example email_verified=true")]
    [InlineData(true, "shop.example", "email=a@shop.example xms_edov=1")]
    [InlineData(true, "shop.example", "iss=accounts.google.com hd=shop.example")]
    [InlineData(false, "shop.example", "iss=accounts.google.com email=a@shop.example email_verified=true")]
    [InlineData(false, "shop.example", "email=a@shop.example")]
    [InlineData(false, "shop.example", "email=a@myshop.example email_verified=true")]
    [InlineData(false, "shop.example", "preferred_username=a@shop.example email_verified=true")]
    public void The_default_role_is_for_people_of_the_allowed_organizations(bool getsRole, string domains, string claims)
    {
        var person = new ClaimsIdentity(claims.Split(' ').Select(claim => claim.Split('=')).Select(parts => new Claim(parts[0], parts[1])));
        var options = new ProviderOptions { DefaultRole = "Editor", AllowedDomains = domains };

        Assert.Equal(getsRole, ProviderIdentity.From(new ClaimsPrincipal(person), options).Roles.Contains("Editor"));
    }

    [Theory]
    [InlineData("AllowedDomains", "", false)]
    [InlineData("AllowedDomains", "contoso.example", true)]
    [InlineData("AllowedDomains:0", "contoso.example", true)]
    public async Task The_default_role_needs_domains(string key, string domains, bool isAdmitted)
    {
        await using var app = contoso.Start(("OpenIdConnect:DefaultRole", "Administrator"), ($"OpenIdConnect:{key}", domains));
        using var visitor = app.NewVisitor();

        await contoso.SignInAsync(visitor, NewPerson());

        Assert.Equal(isAdmitted ? 200 : 302, await visitor.StatusAsync("/admin"));
    }

    [Theory]
    [InlineData("realm_access.roles", "realm_access", """{"roles":["other","editors"]}""")]
    [InlineData("resource_access.shop.example.roles", "resource_access", """{"shop.example":{"roles":["editors"]}}""")]
    [InlineData("https://shop.example/roles", "https://shop.example/roles", "editors")]
    public async Task Roles_can_be_nested(string path, string claim, string value)
    {
        await using var app = contoso.Start(("OpenIdConnect:RoleClaim", path), ("OpenIdConnect:Roles:Editor", "editors"));
        using var visitor = app.NewVisitor();

        Assert.Equal("/admin", await contoso.SignInAsync(visitor, [.. NewPerson(), (claim, value)]));
    }

    [Fact]
    public async Task An_editor_with_too_many_groups_in_Entra_ID_is_refused_and_the_account_stays_as_it_is()
    {
        (string, string)[] person = [.. Unverified(NewPerson()), ("xms_edov", "true"), ("_claim_names", """{"groups":"src1"}""")];
        await contoso.AddEditorAsync(Email(person));
        var log = contoso.App.CollectLog();
        using var visitor = contoso.App.NewVisitor();

        Assert.Contains("not configured correctly", await contoso.SignInAsync(visitor, person), StringComparison.Ordinal);

        await contoso.AssertIsEditorAsync(person);
        Assert.Contains("left out the claim groups", log.All(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_password_that_a_colleague_has_chosen_does_not_get_the_roles_of_the_owner_of_the_address()
    {
        var person = NewPerson("shop-editors");
        var planted = await contoso.Dashboard.AddUserAsync(user => user.Email = Email(person));
        using var visitor = contoso.App.NewVisitor();

        Assert.NotEqual("/admin", await contoso.SignInAsync(visitor, person));

        using var colleague = await contoso.Dashboard.VisitAsync(planted);
        Assert.Equal(403, await colleague.StatusAsync("/admin/products/add"));
    }

    [Fact]
    public async Task A_new_name_and_a_free_verified_address_reach_the_account()
    {
        var person = NewPerson("everybody");
        await contoso.AddEditorAsync(Email(person));
        var married = With(With(person, "name", "New Name"), "email", "new." + Email(person));
        var taken = With(married, "email", (await contoso.Dashboard.AddUserAsync()).Email!);
        var unverified = Unverified(With(married, "email", "unverified@contoso.example"));
        using var visitor = contoso.App.NewVisitor();

        foreach (var claims in new[] { person, married, taken, unverified })
            Assert.Equal("/admin", await contoso.SignInAsync(visitor, claims));

        Assert.Equal("New Name", (await contoso.FindAsync(married)).Name);
    }

    [Fact]
    public async Task After_a_refusal_or_a_sign_out_the_provider_asks_who_signs_in()
    {
        using var visitor = contoso.App.NewVisitor();
        await contoso.SignInAsync(visitor, NewPerson("cleaners"));
        Assert.Equal("login", await ReadPromptAsync(visitor));

        await contoso.SignInAsync(visitor, NewPerson("everybody"));
        Assert.Null(await ReadPromptAsync(visitor));

        await visitor.PostStatusAsync("/admin/logout");
        Assert.Equal("login", await ReadPromptAsync(visitor));
    }

    [Fact]
    public async Task A_wrong_client_secret_is_named()
    {
        await using var app = contoso.Start(("OpenIdConnect:ClientSecret", "wrong"));
        using var visitor = app.NewVisitor();

        Assert.Contains(
            "did not accept the client ID or secret",
            await contoso.SignInAsync(visitor, NewPerson()),
            StringComparison.Ordinal
        );
    }

    private static async Task<string?> ReadPromptAsync(Visitor visitor)
    {
        using var response = await visitor.GetAsync("/admin/login?handler=Provider");
        return HttpUtility.ParseQueryString(response.Headers.Location!.Query)["prompt"];
    }
}

using System.Net;
using System.Text.RegularExpressions;
using Admin.Data.Users;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.SignIn.Providers;

/// <summary>Starts an OpenID Connect provider, and a dashboard in which the provider's groups determine the roles.</summary>
public sealed partial class ProviderFixture : IAsyncLifetime
{
    private const int MaxRedirects = 10;

    private static int _numbers;

    /// <summary>A dashboard without the provider, which has the same database.</summary>
    internal DashboardFixture Dashboard { get; } = new();

    internal IdentityProvider Provider { get; private set; } = null!;

    internal AdminApp App { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        await Dashboard.InitializeAsync();
        Provider = await IdentityProvider.StartAsync();
        App = Start(
            ("OpenIdConnect:RoleClaim", "groups"),
            ("OpenIdConnect:Roles:Editor", "shop-editors, Web Team"),
            ("OpenIdConnect:Roles:Viewer", "everybody")
        );
    }

    public async Task DisposeAsync()
    {
        await App.DisposeAsync();
        await Provider.DisposeAsync();
        await Dashboard.DisposeAsync();
    }

    /// <summary>Starts another dashboard that uses the provider but manages the roles. The caller disposes it.</summary>
    internal AdminApp Start(params (string Key, string Value)[] settings) =>
        Dashboard.Start([
            ("OpenIdConnect:Authority", Provider.Address),
            ("OpenIdConnect:ClientId", IdentityProvider.ClientId),
            ("OpenIdConnect:ClientSecret", IdentityProvider.ClientSecret),
            ("OpenIdConnect:Name", "Contoso"),
            .. settings,
        ]);

    /// <summary>Creates the claims of a new person with a verified address and some groups.</summary>
    internal static (string Type, string Value)[] NewPerson(params string[] groups)
    {
        var number = Interlocked.Increment(ref _numbers);
        return
        [
            ("sub", $"person-{number}"),
            ("name", $"Person {number}"),
            ("email", $"person{number}@contoso.example"),
            ("email_verified", "true"),
            .. groups.Select(group => ("groups", group)),
        ];
    }

    internal static (string Type, string Value)[] Unverified((string Type, string Value)[] person) =>
        [.. person.Where(claim => claim.Type != "email_verified")];

    internal static (string Type, string Value)[] With((string Type, string Value)[] person, string type, string value) =>
        [.. person.Select(claim => claim.Type == type ? (type, value) : claim)];

    internal static string Email((string Type, string Value)[] person) => person.Single(claim => claim.Type == "email").Value;

    internal async Task AddEditorAsync(string email)
    {
        var user = await Dashboard.AddUserAsync(added => added.Email = email);
        await Dashboard.QueryAsync(async db =>
        {
            var editors = await db.Groups.Include(group => group.Users).SingleAsync(group => group.Name == "Editor");
            editors.Users.Add(await db.Users.SingleAsync(added => added.Id == user.Id));
            return await db.SaveChangesAsync();
        });
    }

    internal async Task AssertIsEditorAsync((string Type, string Value)[] person)
    {
        var user = await FindAsync(person);
        Assert.True(user.IsStaff);
        Assert.Equal("Editor", Assert.Single(user.Groups).Name);
    }

    internal Task<User> FindAsync((string Type, string Value)[] person) =>
        Dashboard.QueryAsync(db => db.Users.AsNoTracking().Include(user => user.Groups).SingleAsync(user => user.Email == Email(person)));

    /// <summary>Signs in with the provider.</summary>
    /// <returns>The path of the last page, or the message on the sign-in page.</returns>
    internal async Task<string> SignInAsync(Visitor visitor, (string Type, string Value)[]? person, string next = "")
    {
        var (address, page) = await FollowAsync(visitor, person, next);
        return address.AbsolutePath == "/admin/login" ? WebUtility.HtmlDecode(Message().Match(page).Groups[1].Value) : address.PathAndQuery;
    }

    /// <summary>Follows the sign-in link and all redirects, as a browser does. Returns the last page.</summary>
    internal async Task<(Uri Address, string Page)> FollowAsync(Visitor visitor, (string Type, string Value)[]? person, string next)
    {
        Provider.Person = person;
        var address = new Uri(visitor.Http.BaseAddress!, $"/admin/login?handler=Provider&next={Uri.EscapeDataString(next)}");
        for (var redirects = 0; redirects <= MaxRedirects; redirects++)
        {
            using var response = await visitor.Http.GetAsync(address);
            if (response.Headers.Location is not { } location)
                return (address, await response.Content.ReadAsStringAsync());

            address = new Uri(address, location);
        }

        throw new InvalidOperationException($"There were more than {MaxRedirects} redirects, the last one to {address}.");
    }

    [GeneratedRegex("<div class=\"flash [a-z]+\">\\s*<p>([^<]*)</p>")]
    private static partial Regex Message();
}

using Admin.Data.Users;
using AngleSharp.Html.Parser;
using ProductPlatform.Fixtures.Hosts;
using ProductPlatform.TestEnvironment;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.Fixtures.Browser;

/// <summary>Runs the dashboard in a browser with the real sign-in.</summary>
public sealed class AccountsFixture : IAsyncLifetime
{
    private Chrome _chrome = null!;

    /// <summary>Creates accounts and queries the database.</summary>
    internal DashboardFixture Dashboard { get; } = new();

    public async Task InitializeAsync()
    {
        await Dashboard.InitializeAsync();
        _chrome = await Chrome.StartAsync(Dashboard.App.ClientOptions.BaseAddress, "/admin/icon.svg");
    }

    public async Task DisposeAsync()
    {
        if (_chrome is not null)
            await _chrome.DisposeAsync();
        await Dashboard.DisposeAsync();
    }

    /// <summary>Opens a tab without a session.</summary>
    internal Task<Tab> OpenAsync(bool script = true) => _chrome.OpenAsync(TabOptions.Usual with { Script = script });

    /// <summary>Opens an empty tab with a session of the user. The browser doesn't show the sign-in.</summary>
    internal async Task<Tab> OpenAsync(User user, bool script = true)
    {
        var tab = await OpenAsync(script);
        var page = await new HtmlParser().ParseDocumentAsync(await (await tab.Http.GetAsync("/admin/login")).TextAsync());
        var token = page.QuerySelector("[name=__RequestVerificationToken]")!.GetAttribute("value")!;
        var answer = await tab.Http.PostAsync(
            "/admin/login",
            new()
            {
                Form = tab
                    .Http.CreateFormData()
                    .Set("username", user.UserName!)
                    .Set("password", TestPassword.Text)
                    .Set("__RequestVerificationToken", token),
                MaxRedirects = 0,
            }
        );
        Assert.Equal("/admin", answer.Headers["location"]);
        return tab;
    }

    internal async Task<Tab> OpenAsSuperuserAsync(bool script = true) =>
        await OpenAsync(await Dashboard.AddUserAsync(user => user.IsSuperuser = true), script);

    internal async Task<Tab> OpenWithAsync(params string[] permissions) => await OpenAsync(await Dashboard.AddUserAsync(null, permissions));

    internal Task<Group> AddGroupAsync(params string[] permissions) =>
        Dashboard.QueryAsync(async db =>
        {
            var group = new Group { Name = DashboardFixture.NewName("group") + "." };
            foreach (var permission in permissions)
                group.Permissions.Add(new GroupGrant { Permission = permission });
            db.Groups.Add(group);
            await db.SaveChangesAsync();
            return group;
        });
}

/// <summary>Extension methods for the sign-in.</summary>
internal static class SignInSteps
{
    internal static async Task SignInAsync(this Tab tab, string name, string password)
    {
        if (!tab.Page.Url.Contains("/admin/login", StringComparison.Ordinal))
            await tab.GoAsync("/admin/login");
        await tab.Page.FillAsync("[name=username]", name);
        await tab.Page.FillAsync("[name=password]", password);
        await tab.Button("Sign in").ClickAsync();
    }

    internal static async Task AssertSignedOutAsync(this Tab tab)
    {
        await tab.GoAsync("/admin");
        await Expect(tab.Heading).ToHaveTextAsync("Sign in");
    }
}

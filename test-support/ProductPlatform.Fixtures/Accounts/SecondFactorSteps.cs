using System.Net;
using Admin.Data.Users;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Fixtures.Hosts;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Fixtures.Accounts;

/// <summary>A user with a second factor, and the browser in which it was set up.</summary>
internal sealed record ProtectedUser(Visitor Browser, AuthenticatorApp App, string[] RecoveryCodes) : IDisposable
{
    internal User User => Browser.User!;

    public void Dispose() => Browser.Dispose();
}

/// <summary>What users do with their second factor.</summary>
internal static class SecondFactorSteps
{
    internal const string Setup = "/admin/account/second-factor";
    internal const string Renewal = Setup + "/recovery-codes";
    internal const string TurnOff = Setup + "/turn-off";
    internal const string CodePage = "/admin/login/code";

    internal const string WrongCode = "This code is wrong or was already used.";
    internal const string Locked = "After 5 failed attempts, wait 15 minutes.";
    internal const string WrongPassword = "Your current password was entered incorrectly. Please enter it again.";

    internal static readonly (string, string) Password = ("current", TestPassword.Text);

    internal static async Task<ProtectedUser> AddProtectedUserAsync(this DashboardFixture dashboard, Action<User>? change = null) =>
        await SetUpAsync(await dashboard.VisitAsync(await dashboard.AddUserAsync(change)));

    internal static async Task<ProtectedUser> SetUpAsync(this Visitor browser, params (string, string)[] fields)
    {
        var app = new AuthenticatorApp(await browser.ReadKeyAsync());
        var codes = await browser.SubmitForCodesAsync(Setup, [Password, ("confirmation", app.NextCode()), .. fields]);
        return new ProtectedUser(browser, app, codes);
    }

    internal static async Task<string> ReadKeyAsync(this Visitor browser) =>
        Parse(await browser.ReadAsync(Setup)).QuerySelector("#key")!.TextContent;

    /// <summary>Submits a form, and returns the recovery codes on the next page.</summary>
    internal static async Task<string[]> SubmitForCodesAsync(this Visitor browser, string path, params (string, string)[] fields)
    {
        using var response = await browser.PostAsync(path, fields);
        var page = Parse(await response.Content.ReadAsStringAsync());
        Assert.Equal((HttpStatusCode.OK, ""), (response.StatusCode, Errors(page)));
        Assert.True(response.Headers.CacheControl?.NoStore);
        return page.QuerySelector("#recovery-codes")!.TextContent.Split('\n');
    }

    /// <summary>Submits a form, and returns the redirect or the errors of its fields.</summary>
    internal static async Task<string> SubmitAsync(this Visitor browser, string path, params (string, string)[] fields)
    {
        using var response = await browser.PostAsync(path, fields);
        return response.Headers.Location?.OriginalString ?? Errors(Parse(await response.Content.ReadAsStringAsync()));
    }

    /// <summary>Opens a new browser, and enters the password.</summary>
    internal static async Task<Visitor> EnterPasswordAsync(this AdminApp app, User user)
    {
        var browser = app.NewVisitor(user);
        Assert.Equal(CodePage, await browser.SignInAsync(user.UserName!, TestPassword.Text));
        return browser;
    }

    internal static Task<string> EnterCodeAsync(this Visitor browser, string code) => browser.SubmitAsync(CodePage, ("code", code));

    /// <summary>Signs in with a new browser, and returns the redirect or the error.</summary>
    internal static async Task<string> SignInAsync(this AdminApp app, User user, string code)
    {
        using var browser = await app.EnterPasswordAsync(user);
        return await browser.EnterCodeAsync(code);
    }

    internal static async Task<bool> IsSignedInAsync(this Visitor browser) => await browser.StatusAsync("/admin/account") == 200;

    internal static async Task<string?> RedirectAsync(this Visitor browser, string path)
    {
        using var response = await browser.GetAsync(path);
        return response.Headers.Location?.OriginalString;
    }

    internal static Task<List<string>> ReadAuditAsync(this DashboardFixture dashboard, User user) =>
        dashboard.QueryAsync(async db =>
        {
            var entries = await db.AuditLog.Where(entry => entry.Subject == "user " + user.Label).OrderBy(entry => entry.Id).ToListAsync();
            return entries.ConvertAll(entry => $"{entry.Kind} {entry.Details}".Trim());
        });

    private static IDocument Parse(string html) => new HtmlParser().ParseDocument(html);

    private static string Errors(IDocument page) =>
        string.Join(' ', page.QuerySelectorAll(".errors li").Select(error => error.TextContent));
}

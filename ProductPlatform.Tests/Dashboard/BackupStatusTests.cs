using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using Admin.Application.Access;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Dashboard;

public sealed partial class BackupStatusTests(DashboardFixture dashboard) : IDisposable, IClassFixture<DashboardFixture>
{
    private const string Advice = "run sudo productplatform status to check it, and sudo productplatform backup to make a backup now.";

    private readonly TemporaryData _data = new();

    private string StatusFile => Path.Combine(_data.Folder, "backup.json");

    public void Dispose() => _data.Dispose();

    [Fact]
    public async Task Administrators_see_the_age_of_the_last_backup_and_what_to_do_about_a_problem()
    {
        await using var app = dashboard.Start(("Backups:StatusFile", StatusFile));
        using var administrator = await SignInAsync(app, Permissions.ChangeShop);

        await AssertWarningAsync(administrator, "The state of the backups can't be read.");
        foreach (var broken in (string[])["", "null", "{\"lastGood\":", "{\"lastGood\":\"yesterday\"}"])
        {
            await File.WriteAllTextAsync(StatusFile, broken);
            await AssertWarningAsync(administrator, "The state of the backups can't be read.");
        }

        await WriteAsync(hoursAgo: null);
        await AssertWarningAsync(administrator, "There is no backup yet.");

        await WriteAsync(hoursAgo: 6.5);
        Assert.Contains("id=\"backup\">Last backup: 6 hours ago</p>", await administrator.ReadAsync("/admin"), StringComparison.Ordinal);
        await WriteAsync(hoursAgo: 35.5);
        Assert.DoesNotContain("flash warning", await administrator.ReadAsync("/admin"), StringComparison.Ordinal);

        await WriteAsync(hoursAgo: 36.5);
        await AssertWarningAsync(administrator, "Last backup: 36 hours ago The nightly backup is overdue.");

        await WriteAsync(hoursAgo: 1.5, "The copy to <b>{0}</b> failed.");
        await AssertWarningAsync(administrator, "Last backup: 1 hour ago The latest attempt failed. The copy to <b>{0}</b> failed.");

        using var editor = await SignInAsync(app, Permissions.ChangeProducts, Permissions.ViewDeadLetters);
        Assert.DoesNotContain("backup", await editor.ReadAsync("/admin"), StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task Without_the_setting_the_overview_says_nothing_about_backups()
    {
        using var administrator = await dashboard.VisitAsSuperuserAsync();

        Assert.DoesNotContain("id=\"backup\"", await administrator.ReadAsync("/admin"), StringComparison.Ordinal);
    }

    private static async Task AssertWarningAsync(Visitor visitor, string text)
    {
        var warning = Warning().Match(await visitor.ReadAsync("/admin")).Groups[1].Value;
        var words = WebUtility.HtmlDecode(Tags().Replace(warning, "")).Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries);
        Assert.Equal($"{text} On the server, {Advice}", string.Join(' ', words));
    }

    private Task WriteAsync(double? hoursAgo, string? problem = null)
    {
        var lastGood = hoursAgo is { } hours ? DateTimeOffset.UtcNow.AddHours(-hours) : (DateTimeOffset?)null;
        return File.WriteAllTextAsync(StatusFile, JsonSerializer.Serialize(new { lastGood, problem }));
    }

    private async Task<Visitor> SignInAsync(AdminApp app, params string[] permissions)
    {
        var user = await dashboard.AddUserAsync(null, permissions);
        var visitor = app.NewVisitor(user);
        Assert.Equal("/admin", await visitor.SignInAsync(user.UserName!, TestPassword.Text));
        return visitor;
    }

    [GeneratedRegex("""<div class="flash warning" id="backup">(.*?)</div>""", RegexOptions.Singleline)]
    private static partial Regex Warning();

    [GeneratedRegex("<[^>]*>")]
    private static partial Regex Tags();
}

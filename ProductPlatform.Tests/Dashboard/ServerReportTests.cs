using System.Text.Json;
using Admin.Application.Access;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Dashboard;

public sealed class ServerReportTests(DashboardFixture dashboard) : IDisposable, IClassFixture<DashboardFixture>
{
    private const string Stopped =
        "The server's checks have stopped, or can't be read. Checks: No recent result. Run: sudo productplatform restart";

    private readonly TemporaryData _data = new();

    private string ReportFile => Path.Combine(_data.Folder, "report.json");

    public void Dispose() => _data.Dispose();

    [Fact]
    public async Task Only_administrators_see_the_problems_and_notes_of_the_server_and_the_time_of_its_last_copy()
    {
        await using var app = dashboard.Start(("ServerReport:File", ReportFile));
        using var administrator = await SignInAsync(app, Permissions.ChangeShop);
        Assert.Empty(await SelectAsync(administrator, "#copy, #server-problems, #server-notes"));

        await WriteAsync(
            minutesAgo: 1,
            copyHoursAgo: null,
            ("Services", "main-api: <b>does</b> not answer", "outage"),
            ("Copy", "None.", null)
        );
        Assert.Equal(["No copy in another place"], await ReadAsync(administrator, "#copy"));
        Assert.Equal(
            ["A part of the shop doesn't run. Visitors may be affected. Services: main-api: <b>does</b> not answer"],
            await ReadAsync(administrator, "#server-problems li")
        );
        Assert.Equal(
            ["The backups are only on this server. If you lose it, you lose the shop. Copy: None."],
            await ReadAsync(administrator, "#server-notes li")
        );
        foreach (var link in await SelectAsync(administrator, "#copy a, #server-problems a, #server-notes a"))
        {
            var target = link.GetAttribute("href")!.Split('#');
            Assert.Single(await SelectAsync(administrator, target is [_, var id] ? $"#{id}" : "article", target[0]));
        }

        using var editor = await SignInAsync(app, Permissions.ChangeProducts, Permissions.ViewDeadLetters);
        Assert.Empty(await SelectAsync(editor, "#copy, #server-problems, #server-notes"));

        await WriteAsync(minutesAgo: 1, copyHoursAgo: 6.5);
        Assert.Equal(["Last copy: 6 hours ago"], await ReadAsync(administrator, "#copy, #server-problems, #server-notes"));

        await WriteAsync(minutesAgo: 20, copyHoursAgo: 6.5);
        Assert.Equal([Stopped], await ReadAsync(administrator, "#server-problems li"));
        foreach (var broken in (string[])["", "null", "{}", "{\"time\":\"2027-01-01\",\"findings\":null}"])
        {
            await File.WriteAllTextAsync(ReportFile, broken);
            Assert.Equal([Stopped], await ReadAsync(administrator, "#server-problems li"));
        }
    }

    [Fact]
    public async Task A_failed_backup_is_shown_once_with_the_command_that_the_server_names()
    {
        const string text = "Photos are missing. To bring them back, run: sudo productplatform repair";
        var statusFile = Path.Combine(_data.Folder, "backup.json");
        await File.WriteAllTextAsync(statusFile, """{ "lastGood": null, "problem": "Photos are missing." }""");
        await WriteAsync(minutesAgo: 1, copyHoursAgo: null, ("Backup", text, "backup"));
        await using var app = dashboard.Start(("ServerReport:File", ReportFile), ("Backups:StatusFile", statusFile));
        using var administrator = await SignInAsync(app, Permissions.ChangeShop);

        Assert.Equal([$"The nightly backup doesn't work. Backup: {text}"], await ReadAsync(administrator, "#backup, #server-problems li"));
    }

    private static async Task<List<IElement>> SelectAsync(Visitor visitor, string selector, string path = "/admin") =>
        [.. (await new HtmlParser().ParseDocumentAsync(await visitor.ReadAsync(path))).QuerySelectorAll(selector)];

    private static async Task<IEnumerable<string>> ReadAsync(Visitor visitor, string selector) =>
        (await SelectAsync(visitor, selector)).Select(element => element.TextContent);

    private Task WriteAsync(int minutesAgo, double? copyHoursAgo, params (string Subject, string Text, string? Alert)[] lines)
    {
        var now = DateTimeOffset.UtcNow;
        var findings = lines.Select(line => new
        {
            line.Subject,
            line.Text,
            line.Alert,
        });
        var report = new
        {
            Time = now.AddMinutes(-minutesAgo),
            LastCopy = now - (copyHoursAgo * TimeSpan.FromHours(1)),
            Findings = findings,
        };
        return File.WriteAllTextAsync(ReportFile, JsonSerializer.Serialize(report, JsonSerializerOptions.Web));
    }

    private async Task<Visitor> SignInAsync(AdminApp app, params string[] permissions)
    {
        var user = await dashboard.AddUserAsync(null, permissions);
        var visitor = app.NewVisitor(user);
        Assert.Equal("/admin", await visitor.SignInAsync(user.UserName!, TestPassword.Text));
        return visitor;
    }
}

using System.Net;
using System.Text.RegularExpressions;
using Admin.Data.Audit;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Audit;

/// <summary>Tests the paging of the list of changes.</summary>
public sealed partial class ChangePagesTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private readonly string _who = "w" + Guid.NewGuid().ToString("N")[..10];

    [Fact]
    public async Task Every_change_is_on_exactly_one_page_newest_first()
    {
        var first = new DateTime(2011, 1, 1, 0, 0, 0, DateTimeKind.Utc);
        await dashboard.QueryAsync(db =>
        {
            // Each time has two entries, which must be on the same page.
            for (var number = 0; number < 240; number++)
                db.AuditLog.Add(Entry($"number {number}.", first.AddMinutes(number / 2)));
            return db.SaveChangesAsync();
        });
        using var visitor = await dashboard.VisitAsync("audit.view");

        var pages = await PagesAsync(visitor, $"/admin/changes?who={_who}&to=2011-12-31");

        Assert.Equal([100, 100, 40], pages.Select(page => Numbers().Count(page)));
        Assert.Equal(
            Enumerable.Range(0, 240),
            pages.SelectMany(page => Numbers().Matches(page)).Select(match => int.Parse(match.Groups[1].Value, null)).Order()
        );
        Assert.Contains("number 239.", pages[0], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_search_finds_the_translated_details_and_the_page_has_the_names_of_users()
    {
        var user = await dashboard.AddUserAsync(user => user.Name = "Ann Example", "audit.view");
        await dashboard.QueryAsync(db =>
        {
            db.AuditLog.Add(
                new AuditEntry
                {
                    At = DateTime.UtcNow,
                    Kind = AuditKind.SignInRefused,
                    Actor = user.UserName!,
                    Address = "",
                    Subject = "user somebody",
                    Details = "wrong password",
                }
            );
            return db.SaveChangesAsync();
        });
        using var visitor = await dashboard.VisitAsync(user);
        using var _ = await visitor.PostAsync("/admin/account?handler=Settings", ("language", "de"));

        var page = await visitor.ReadAsync($"/admin/changes?who={user.UserName}&q=falsches");

        Assert.Contains("falsches Passwort", page, StringComparison.Ordinal);
        Assert.Contains("<bdi>Ann Example</bdi></a>", page, StringComparison.Ordinal);
        Assert.Contains("Nichts gefunden", await visitor.ReadAsync($"/admin/changes?who={user.UserName}&q=xyz"), StringComparison.Ordinal);
    }

    private static async Task<List<string>> PagesAsync(Visitor visitor, string address)
    {
        List<string> pages = [];
        for (string? next = address; next is not null; )
        {
            pages.Add(WebUtility.HtmlDecode(await visitor.ReadAsync(next)));
            next = Older().Match(pages[^1]) is { Success: true } match ? match.Groups[1].Value : null;
        }

        return pages;
    }

    private AuditEntry Entry(string subject, DateTime at) =>
        new()
        {
            At = at,
            Kind = AuditKind.GroupAdded,
            Actor = _who,
            Address = "",
            Subject = subject,
            Details = "",
        };

    [GeneratedRegex("rel=\"next\" href=\"([^\"]*)\"")]
    private static partial Regex Older();

    [GeneratedRegex(@"number (\d+)\.")]
    private static partial Regex Numbers();
}

using System.Net;
using System.Text.RegularExpressions;
using Admin.Data.Audit;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Audit;

/// <summary>Tests the paging of the list of changes.</summary>
public sealed partial class ChangePagesTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private const int Crowd = 60_000;
    private const int FirstOldId = 900_000_000;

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
    public async Task A_rare_name_is_found_on_later_pages()
    {
        await AddOldChangesAsync("2001-01-01");
        try
        {
            using var visitor = await dashboard.VisitAsync("products.view");

            var pages = await PagesAsync(visitor, $"/admin/changes?who={_who}&to=2001-12-31");

            Assert.Contains("Searched back to", pages[0], StringComparison.Ordinal);
            Assert.Contains("the rare one", pages[^1], StringComparison.Ordinal);
            Assert.Equal(2, pages.Count);
        }
        finally
        {
            // Delete the changes. Otherwise, the exports of other tests would contain them.
            await dashboard.QueryAsync(db => db.ProductHistory.Where(entry => entry.ProductId >= FirstOldId).ExecuteDeleteAsync());
        }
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

    /// <summary>Adds old changes of products that don't exist.</summary>
    private Task<int> AddOldChangesAsync(string day) =>
        dashboard.QueryAsync(db =>
            db.Database.ExecuteSqlAsync(
                $"""
                INSERT INTO product_history (product_id, version, kind, title, image, actor, changed_at)
                SELECT {FirstOldId} + number, 1, 'Deleted', IF(number = 0, 'the rare one', 'one of many'), 'i',
                    IF(number = 0, {_who}, 'crowd'), DATE_ADD({day}, INTERVAL number SECOND)
                FROM (
                    SELECT a.n + 40 * b.n + 1600 * c.n AS number
                    FROM JSON_TABLE({JsonNumbers}, '$[*]' COLUMNS (n INT PATH '$')) AS a,
                        JSON_TABLE({JsonNumbers}, '$[*]' COLUMNS (n INT PATH '$')) AS b,
                        JSON_TABLE({JsonNumbers}, '$[*]' COLUMNS (n INT PATH '$')) AS c
                ) AS numbers
                WHERE number < {Crowd}
                """
            )
        );

    private static string JsonNumbers => $"[{string.Join(',', Enumerable.Range(0, 40))}]";

    [GeneratedRegex("rel=\"next\" href=\"([^\"]*)\"")]
    private static partial Regex Older();

    [GeneratedRegex(@"number (\d+)\.")]
    private static partial Regex Numbers();
}

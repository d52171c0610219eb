using System.Net;
using System.Text.RegularExpressions;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Audit;

/// <summary>Tests the filter of a long list of changes.</summary>
public sealed partial class RareNameTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private const int Crowd = 60_000;
    private const int FirstOldId = 900_000_000;

    private readonly string _who = "w" + Guid.NewGuid().ToString("N")[..10];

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
}

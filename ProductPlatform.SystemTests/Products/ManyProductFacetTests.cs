using System.Net;
using System.Text.RegularExpressions;
using Admin.Data;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace ProductPlatform.SystemTests.Products;

/// <summary>Tests the filters of the product list in a large catalogue.</summary>
public sealed partial class ManyProductFacetTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private readonly string _word = "w" + Guid.NewGuid().ToString("N")[..10];

    [Fact]
    public async Task Filter_counts_are_omitted_for_very_many_products_and_shown_for_a_search()
    {
        await AddManyAsync(100_001);
        await dashboard.WithAsync(services => services.GetRequiredService<AdminDbContext>().InvalidateCachesAsync(CancellationToken.None));
        try
        {
            using var visitor = await dashboard.VisitAsync("products.view");
            Assert.Equal("No likes", Choices(await visitor.ReadAsync("/admin/products")).First());
            Assert.Equal("No likes", Choices(await visitor.ReadAsync($"/admin/products?q={_word}&likes=1-9")).First());
            Assert.Equal("No likes (1)", Choices(await visitor.ReadAsync($"/admin/products?q={_word}+n77777")).First());
            Assert.Contains("100,001", await visitor.ReadAsync($"/admin/products?q={_word}"), StringComparison.Ordinal);
        }
        finally
        {
            await dashboard.QueryAsync(async db =>
            {
                var deleted = await db.Products.Where(product => product.Title.StartsWith(_word)).ExecuteDeleteAsync();
                await db.InvalidateCachesAsync(CancellationToken.None);
                return deleted;
            });
        }
    }

    private Task<int> AddManyAsync(int count) =>
        dashboard.QueryAsync(db =>
            db.Database.ExecuteSqlAsync(
                $"""
                INSERT INTO product (title, image, likes, initial_likes, version, created_at, updated_at)
                SELECT CONCAT({_word}, ' n', number), 'i', 0, 0, 1, UTC_TIMESTAMP(6), UTC_TIMESTAMP(6)
                FROM (
                    SELECT a.n + 50 * b.n + 2500 * c.n AS number
                    FROM JSON_TABLE({JsonNumbers}, '$[*]' COLUMNS (n INT PATH '$')) AS a,
                        JSON_TABLE({JsonNumbers}, '$[*]' COLUMNS (n INT PATH '$')) AS b,
                        JSON_TABLE({JsonNumbers}, '$[*]' COLUMNS (n INT PATH '$')) AS c
                ) AS numbers
                WHERE number < {count}
                """
            )
        );

    private static string JsonNumbers => $"[{string.Join(',', Enumerable.Range(0, 50))}]";

    /// <summary>Returns the texts of the values for likes, then for times.</summary>
    private static IEnumerable<string> Choices(string page) =>
        Options()
            .Matches(page)
            .Select(match => WebUtility.HtmlDecode(match.Groups[1].Value))
            .OrderBy(text => text.StartsWith("Updated", StringComparison.Ordinal));

    [GeneratedRegex("<option value=\"(?:0|1-9|10-99|100-|today|7|30|365)\"[^>]*>([^<]*)</option>")]
    private static partial Regex Options();
}

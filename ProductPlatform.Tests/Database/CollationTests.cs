using System.Text.RegularExpressions;
using Admin.Data.Users;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Database.Schema;

namespace ProductPlatform.Tests.Database;

/// <summary>
/// Tests that searches return the same results on all servers. The collations are explicit, so the defaults of the server don't matter.
/// </summary>
public sealed partial class CollationTests(AdminApiFixture admin) : IClassFixture<AdminApiFixture>
{
    [Theory]
    [InlineData("🍣", "🍣", true)]
    [InlineData("🍣", "🍺", false)]
    [InlineData("CAFE", "café", true)]
    [InlineData("lodz", "Łódź", true)]
    [InlineData("weis", "weiß", true)]
    [InlineData("か", "が", false)]
    [InlineData("ж", "Ж", true)]
    [InlineData("i", "ı", true)]
    [InlineData("men’s", "Men's boots", true)]
    [InlineData("women's", "Women’s coat", true)]
    [InlineData("coeur", "Cœur mug", true)]
    [InlineData("fussball", "Fußball", true)]
    [InlineData("weiß", "WEISS", true)]
    [InlineData("muller", "Mu\u0308ller", true)]
    [InlineData("·l", "col·lecció", true)]
    [InlineData("чаи", "чаи\u0306", true)]
    [InlineData("차", "창", false)]
    [InlineData("g h i j k l m n o p q r s t u v w x y z ж", "ghijklmnopqrstuvwxyz", false)]
    public async Task A_search_has_the_same_results_on_every_server(string search, string title, bool found)
    {
        var word = Guid.NewGuid().ToString("N");
        await admin.CreateProductAsync($"{word} {title}");

        var answer = await Answer.GetAsync(admin.Http, "GET", $"/api/products?search={Uri.EscapeDataString($"{word} {search}")}");

        Assert.Equal(found, answer.Body != "[]");
    }

    [Theory]
    [InlineData("🍣", "🍺", true)]
    [InlineData("jose", "JOSÉ", false)]
    [InlineData("a", "b", true)]
    public async Task Email_addresses_are_compared_in_the_same_way_on_every_server(string one, string other, bool bothMayBe)
    {
        var domain = $"{Guid.NewGuid():N}.example";
        await AddAsync($"{one}@{domain}");

        var second = await Record.ExceptionAsync(() => AddAsync($"{other}@{domain}"));

        Assert.Equal(bothMayBe, second is null);
    }

    [Fact]
    public async Task Every_column_has_an_explicit_collation()
    {
        var columns = await admin.WithDatabaseAsync(db => CollationsAsync(db));

        Assert.NotEmpty(columns);
        Assert.All(columns, column => Assert.Matches(IsNamed(), column));
    }

    private Task AddAsync(string email) =>
        admin.WithDatabaseAsync(async db =>
        {
            db.Users.Add(new User { Name = "u", Email = email });
            await db.SaveChangesAsync();
        });

    private static Task<List<string>> CollationsAsync(DbContext db) =>
        db
            .Database.SqlQuery<string>(
                $"""
                SELECT CONCAT_WS(' ', TABLE_NAME, COLUMN_NAME, COLLATION_NAME) AS Value FROM information_schema.COLUMNS
                WHERE TABLE_SCHEMA = DATABASE() AND COLLATION_NAME IS NOT NULL
                UNION SELECT CONCAT_WS(' ', 'database', DEFAULT_COLLATION_NAME) FROM information_schema.SCHEMATA WHERE SCHEMA_NAME = DATABASE()
                """
            )
            .ToListAsync();

    [GeneratedRegex($" ({DatabaseCollation.MySql}|{DatabaseCollation.MariaDb}|[a-z0-9]+_bin)$")]
    private static partial Regex IsNamed();
}

using System.Net;
using System.Text.RegularExpressions;
using Admin.Data.Products;
using Microsoft.Extensions.DependencyInjection;

namespace ProductPlatform.Tests.Products;

/// <summary>Tests sorting, and the number of products for each value of a filter.</summary>
public sealed partial class ProductFacetTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private readonly string _word = "w" + Guid.NewGuid().ToString("N")[..10];

    [Fact]
    public async Task Each_filter_value_shows_its_number_of_products()
    {
        foreach (var (name, likes) in new[] { ("a", 0), ("b", 5), ("c", 9), ("d", 10), ("e", 100) })
            await AddAsync($"{_word} {name}", (ulong)likes);
        using var visitor = await dashboard.VisitAsync("products.view");

        Assert.Equal(
            ["No likes (1)", "1 to 9 likes (2)", "10 to 99 likes (1)", "100 likes and more (1)"],
            Choices(await visitor.ReadAsync($"/admin/products?q={_word}")).Take(4)
        );
        // The counts of a filter include the other filter but not the filter itself.
        var filtered = Choices(await visitor.ReadAsync($"/admin/products?q={_word}&likes=1-9"));
        Assert.Equal(["No likes (1)", "1 to 9 likes (2)"], filtered.Take(2));
        Assert.Equal(["Updated today (2)", "Updated in 7 days (2)", "Updated in 30 days (2)", "Updated in a year (2)"], filtered.Skip(4));
    }

    [Theory]
    [InlineData("", "d c b a")]
    [InlineData("id", "a b c d")]
    [InlineData("-title", "d c b a")]
    [InlineData("-likes", "b c a d")]
    [InlineData("likes", "a d b c")]
    [InlineData("nonsense", "d c b a")]
    [InlineData("-likes,-title", "c b d a")]
    [InlineData("likes,nonsense,-likes,-id", "d a c b")]
    public async Task Products_are_sorted_by_the_columns_of_the_address(string sort, string expected)
    {
        foreach (var (name, likes) in new[] { ("a", 1), ("b", 7), ("c", 7), ("d", 1) })
            await AddAsync($"{_word}.{name}", (ulong)likes);
        using var visitor = await dashboard.VisitAsync("products.view");
        var page = await visitor.ReadAsync($"/admin/products?q={_word}&sort={sort}");

        Assert.Equal(expected, string.Join(' ', Regex.Matches(page, $@"<bdi>{_word}\.(\w)</bdi>").Select(match => match.Groups[1].Value)));
    }

    private async Task AddAsync(string title, ulong likes)
    {
        await using var scope = dashboard.App.Services.CreateAsyncScope();
        await scope.ServiceProvider.GetRequiredService<ProductStore>().CreateAsync(new(title, "i"), likes, "seed", CancellationToken.None);
    }

    /// <summary>Returns the texts of the values for likes, then for times.</summary>
    private static IEnumerable<string> Choices(string page) =>
        Options()
            .Matches(page)
            .Select(match => WebUtility.HtmlDecode(match.Groups[1].Value))
            .OrderBy(text => text.StartsWith("Updated", StringComparison.Ordinal));

    [GeneratedRegex("<option value=\"(?:0|1-9|10-99|100-|today|7|30|365)\"[^>]*>([^<]*)</option>")]
    private static partial Regex Options();
}

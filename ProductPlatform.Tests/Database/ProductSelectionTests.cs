using System.Globalization;
using Main.Data;
using Main.Data.Browsing;
using Main.Data.Products;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Catalogue;
using ProductPlatform.Database;
using ProductPlatform.Database.Searching;
using ProductPlatform.Testing;
using ProductPlatform.Testing.Servers;

namespace ProductPlatform.Tests.Database;

/// <summary>Compares the lists of the catalogue with sorting in memory, and counts the rows that the server reads for them.</summary>
public sealed class ProductSelectionTests(ProductSelectionTests.Shop shop) : IClassFixture<ProductSelectionTests.Shop>
{
    public static IEnumerable<object?[]> Lists =>
        from sort in Enum.GetValues<Sorting>()
        from category in new[] { null, "Mugs" }
        select new object?[] { sort, category };

    [Theory]
    [MemberData(nameof(Lists))]
    public async Task Pages_and_cursors_list_every_product_once_in_order(Sorting sort, string? category)
    {
        foreach (var search in (string[])["", "1", "77"])
        {
            var expected = Sort(sort, category).FindAll(product => product.Title.Contains(search, StringComparison.Ordinal));
            var selection = new ProductSelection(shop.Db, sort, await FindAsync(category), search == "" ? null : await SearchAsync(search));
            Assert.Equal(expected.Count, await selection.CountAsync(default));

            var size = expected.Count / 7;
            for (var skip = 0; skip < expected.Count; skip += size)
            {
                var page = expected.Skip(skip).Take(size).Select(product => product.Id).ToList();
                Assert.Equal(page, await selection.ListAsync(skip, size, default));
                Assert.Equal(page, await selection.ListAfterAsync(GetPositionBefore(expected, skip), size, default));
            }
        }
    }

    [Theory]
    [MemberData(nameof(Lists))]
    public async Task The_server_reads_few_rows_at_every_position(Sorting sort, string? category)
    {
        var sorted = Sort(sort, category);
        var found = await FindAsync(category);
        for (var skip = 0; skip < sorted.Count; skip += sorted.Count / 11)
        {
            var before = await CountReadRowsAsync();
            await new ProductSelection(shop.Db, sort, found).ListAfterAsync(GetPositionBefore(sorted, skip), 24, default);
            var read = await CountReadRowsAsync() - before;
            Assert.True(read < 100, $"The server read {read} rows after {GetPositionBefore(sorted, skip)}.");
        }
    }

    [Theory]
    [InlineData(null)]
    [InlineData("Mugs")]
    public async Task A_list_continues_after_each_featured_product(string? category)
    {
        var sorted = Sort(Sorting.Featured, category);
        var selection = new ProductSelection(shop.Db, Sorting.Featured, await FindAsync(category));
        Assert.NotNull(sorted[2].Featured);
        for (var skip = 0; skip < 15; skip++)
        {
            var page = sorted.Skip(skip).Take(3).Select(product => product.Id).ToList();
            Assert.Equal(page, await selection.ListAsync(skip, 3, default));
            Assert.Equal(page, await selection.ListAfterAsync(GetPositionBefore(sorted, skip), 3, default));
        }
    }

    [Theory]
    [InlineData(null)]
    [InlineData("Mugs")]
    public async Task The_pages_of_the_shop_end_with_the_sold_out_products(string? category)
    {
        foreach (var search in (string[])["", "1", "77"])
        {
            var expected = Sort(Sorting.Featured, category)
                .Where(product => product.Title.Contains(search, StringComparison.Ordinal))
                .OrderBy(product => product.SoldOut)
                .ToList();
            var matches = search == "" ? null : await SearchAsync(search);
            var selection = new ProductSelection(shop.Db, Sorting.Featured, await FindAsync(category), matches) { EndsWithSoldOut = true };

            Assert.True(expected[^1].SoldOut);
            foreach (var (number, page) in expected.Chunk(expected.Count / 7).Index())
            {
                Assert.Equal(
                    page.Select(product => product.Id),
                    await selection.ListAsync(number * (expected.Count / 7), page.Length, default)
                );
            }
        }

        var first = new ProductSelection(shop.Db, Sorting.Featured, await FindAsync(category)) { EndsWithSoldOut = true };
        var before = await CountReadRowsAsync();
        await first.ListAsync(0, 24, default);
        Assert.InRange(await CountReadRowsAsync() - before, 24, 99);
    }

    [Fact]
    public async Task The_server_reads_few_rows_for_the_featured_results_of_a_search()
    {
        var selection = new ProductSelection(shop.Db, Sorting.Featured, matches: await SearchAsync("77"));

        var before = await CountReadRowsAsync();
        var ids = await selection.ListAsync(0, 3, default);
        var read = await CountReadRowsAsync() - before;

        Assert.Equal([777, 7770, 9977], ids);
        Assert.InRange(read, 1, 99);
    }

    [Fact]
    public async Task A_search_begins_with_its_featured_results_if_a_shop_features_many_products()
    {
        await using var transaction = await shop.Db.Database.BeginTransactionAsync();
        await shop.Db.Database.ExecuteSqlAsync($"UPDATE product SET featured = IF(id <= 400, id, NULL)");

        var ids = await new ProductSelection(shop.Db, Sorting.Featured, matches: await SearchAsync("77")).ListAsync(0, 4, default);

        // Product 377 is deleted.
        Assert.Equal([77, 177, 277, 9977], ids);
    }

    [Theory]
    [InlineData(5003)]
    [InlineData(5004)]
    public async Task The_server_reads_few_rows_for_a_product_and_its_neighbors(int id)
    {
        var before = await CountReadRowsAsync();
        var products = await shop.Db.ReadWithOlderAsync(id, 4, default);
        var read = await CountReadRowsAsync() - before;

        Assert.Equal([id, id - 2, id - 4, id - 6, id - 8], products.Select(product => product.Id));
        Assert.InRange(read, 5, 99);
    }

    private async Task<TitleMatches> SearchAsync(string text)
    {
        var titles = await TitleList.ReadAsync(shop.Visible.Select(product => new TitleRow(product.Id, product.Title)).ToAsyncEnumerable());
        return titles.Find(new TitleQuery(text));
    }

    private async Task<Category?> FindAsync(string? name) =>
        name is null ? null : await (await CatalogueSummary.ReadAsync(shop.Db)).FindAsync(shop.Db, name, default);

    private static ProductPosition? GetPositionBefore(List<Product> products, int index) =>
        products.ElementAtOrDefault(index - 1) is { } last ? new(last.Id, last.Likes, last.Price) { Featured = last.Featured } : null;

    private List<Product> Sort(Sorting sort, string? category)
    {
        var newest = shop
            .Visible.Where(product => category is null || category.Equals(product.Category, StringComparison.OrdinalIgnoreCase))
            .Reverse();
        var sorted = sort switch
        {
            Sorting.MostLiked => newest.OrderByDescending(product => product.Likes),
            Sorting.HighestPrice => newest.OrderByDescending(product => product.Price),
            Sorting.LowestPrice => newest.OrderBy(product => product.Price is { } price ? (price, product.Id) : (decimal.MaxValue, 0)),
            Sorting.Featured => newest.OrderBy(product => product.Featured ?? int.MaxValue),
            _ => newest,
        };
        return [.. sorted];
    }

    private async Task<long> CountReadRowsAsync() =>
        await shop
            .Db.Database.SqlQuery<Counter>($"SHOW SESSION STATUS LIKE 'Handler_read%'")
            .AsAsyncEnumerable()
            .Select(counter => long.Parse(counter.Value, CultureInfo.InvariantCulture))
            .SumAsync();

    private sealed record Counter(string Value);

    /// <summary>10,000 products, of which many have the same price or number of likes.</summary>
    public sealed class Shop : IAsyncLifetime
    {
        public MainDbContext Db { get; private set; } = null!;

        public IReadOnlyList<Product> Visible { get; private set; } = [];

        public async Task InitializeAsync()
        {
            var database = await Scenario.CreateMainDatabaseAsync(await ServerPair.SharedAsync());
            Db = new MainDbContext(new DbContextOptionsBuilder<MainDbContext>().UseMySql(database, DatabaseExtensions.Dialect).Options);
            await Db.Database.OpenConnectionAsync();
            await Db.Database.ExecuteSqlRawAsync(
                """
                INSERT INTO product (id, title, image, version, likes, price, category, deleted_at)
                WITH RECURSIVE hundred (n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM hundred WHERE n < 99)
                SELECT id, id, '', 1, id % 5, NULLIF(id % 3, 2) * 9.5, IF(id % 2, ELT(id % 7 + 1, 'Mugs', 'Mugs', 'Mugs', 'Mugs', 'MUGS', 'mugs', 'Mügs'), NULL), IF(id % 13, NULL, NOW())
                FROM (SELECT a.n * 100 + b.n + 1 AS id FROM hundred a, hundred b) ids;
                UPDATE product SET featured = id % 4 + 1 WHERE id % 777 = 0;
                UPDATE product SET sold_out = TRUE WHERE id % 21 = 0 AND id % 9 > 0;
                ANALYZE TABLE product
                """
            );
            Visible = await Db.ProductsAfter(0).ToListAsync();
        }

        public async Task DisposeAsync() => await Db.DisposeAsync();
    }
}

using Main.Api.Catalogue.Memory;
using Main.Data.Likes;
using Main.Data.Products;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Time.Testing;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.Database.Changes;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Search;

namespace ProductPlatform.SystemTests.Shop;

/// <summary>Changes products and likes at random, and compares the catalogue in memory with the results of queries.</summary>
public sealed class CataloguePropertyTests
{
    private const int Rounds = 12;
    private const string Description = "Two\nlines";

    private static readonly string?[] Categories = [null, "Mugs", "MUGS", "mugs", "Mügs", "バッグ"];
    private static readonly decimal?[] SomePrices = [null, 0, 0.0001m, 9.5m, Prices.Max];
    private static readonly int?[] Places = [null, null, null, 1, 2, int.MaxValue];

    /// <summary>The catalogue is small, or exceeds the memory for its texts.</summary>
    [Theory]
    [InlineData(30, 64)]
    [InlineData(2500, 1)]
    public async Task The_catalogue_equals_the_database_after_random_changes(int products, int megabytes)
    {
        await using var shop = await FollowedShop.CreateAsync(products, megabytes);
        var random = new Random(products);
        var visitors = Enumerable.Range(0, 3).Select(_ => Guid.NewGuid()).ToArray();
        var popular = Enumerable.Range(products - 9, 10).ToArray();
        await shop.GetAsync();
        for (var round = 0; round < Rounds; round++)
        {
            await ChangeProductsAsync(shop, products, round, random);
            await Task.WhenAll(
                random
                    .GetItems(popular, 8)
                    .Select(id =>
                        random.Next(3) == 0
                            ? shop.Likes.UnlikeAsync(id, visitors[random.Next(3)], default)
                            : shop.Likes.LikeAsync(id, visitors[random.Next(3)], default)
                    )
            );
            if (round % 6 == 0)
                await ProductTotals.RecountAsync(shop.Db, random.Next(products) + 1, default);

            var state = (await shop.Catalogue.UpdateAsync(default)).Value;
            var snapshot = state.Snapshot;

            var visible = await shop.Db.ProductsAfter(0).ToListAsync();
            AssertSameProducts(visible, snapshot, megabytes);
            Assert.Equal(
                visible.Where(product => product.Description == Description).Select(product => product.Id),
                state.Descriptions.Find(new TitleQuery("lines")).Order()
            );
            var categories = await shop.Db.Products.Where(product => product.DeletedAt == null).ReadCategoriesAsync(default);
            Assert.Equal(
                categories.Select(one => (one.Name, one.Products)),
                snapshot.Categories.Arrange(ShopIdentity.Default).Select(one => (one.Name, one.Products))
            );
            foreach (var sort in Enum.GetValues<Sorting>())
            {
                await AssertSameListAsync(shop, state, sort, category: null, visible, random);
                await AssertSameListAsync(shop, state, sort, categories[random.Next(categories.Count)], visible, random);
            }
        }
    }

    /// <summary>Each batch has another clock. Some are long, some only concern hidden products, and some are followed by a restore.</summary>
    private static async Task ChangeProductsAsync(FollowedShop shop, int products, int round, Random random)
    {
        shop.Time.Advance(TimeSpan.FromSeconds(1));
        var isImport = round % 6 == 0;
        await ApplyAsync(
            Enumerable.Range(0, isImport ? 400 : random.Next(40)).Select(_ => CreateEvent(random, products)),
            isImport ? -1 : random.Next(-50, 10)
        );
        if (round % 6 == 2)
        {
            await ApplyAsync(
                Enumerable.Range(2 * products + 600 * round, 600).Select(id => new ProductEvent(id, null, null)),
                random.Next(-50, 50)
            );
        }

        if (round % 6 == 5)
        {
            await shop.Db.Database.ExecuteSqlAsync(
                $"DELETE FROM product_changes; UPDATE product SET title = {random.Next(1000)}, changed_at = '2020-01-01'"
            );
            if (round > 6)
                await shop.Db.RenewCachesAsync(default);
        }

        Task ApplyAsync(IEnumerable<ProductEvent> events, int secondsAhead) =>
            shop.ApplyAsync([.. events], new FakeTimeProvider(shop.Time.GetUtcNow().AddSeconds(secondsAhead)));
    }

    private static ProductEvent CreateEvent(Random random, int products)
    {
        var id = random.Next(products + products / 2) + 1;
        if (random.Next(5) == 0)
            return new ProductEvent(id, Content: null, Version: null);

        var content = new ProductContent($"\"Ä\" 茶 🍵 {random.Next(1000)}", "/pictures/mug.svg")
        {
            Details = new()
            {
                Category = Pick(Categories),
                Price = Pick(SomePrices),
                FormerPrice = Pick(SomePrices),
                Description = Pick([null, Description]),
                Link = Pick([null, "https://example.com/", "mailto:a@example.com"]),
                Sku = $"S{id}",
            },
            Display = new()
            {
                Featured = Pick(Places),
                SoldOut = random.Next(4) == 0,
                Reserved = random.Next(4) == 0,
                Gallery = Pick([Gallery.Empty, new Gallery(["/pictures/a.svg", "/pictures/b.svg"])]),
            },
        };
        return new ProductEvent(id, content, Version: null) { Members = MemberSet.Known };

        T Pick<T>(T[] values) => values[random.Next(values.Length)];
    }

    private static void AssertSameProducts(List<Product> visible, CatalogueSnapshot snapshot, int megabytes)
    {
        List<Listing> listings = [.. snapshot.Find(visible.Select(product => product.Id))];
        Assert.Equal(visible.Count, snapshot.Count);
        Assert.Equal(visible.Select(product => (product.Id, product.Likes)), listings.Select(product => (product.Id, product.Likes)));
        Assert.Equal(visible.Exists(product => product.Price is not null), snapshot.HasPrices);
        Assert.Equal(visible.Exists(product => product.Featured is not null), snapshot.HasFeatured);
        foreach (var (stored, listing) in visible.Zip(listings).Where(pair => pair.Second.Content is not null))
            Assert.Equal(stored.Content, PackedContent.Unpack(listing.Content!));

        Assert.InRange(listings.Sum(product => PackedContent.GetSize(product.Content)), 1, megabytes * 1024L * 1024);
        Assert.Equal(megabytes == 1, listings.Exists(product => product.Content is null));
    }

    private static async Task AssertSameListAsync(
        FollowedShop shop,
        CatalogueState state,
        Sorting sort,
        Category? category,
        List<Product> visible,
        Random random
    )
    {
        var rows = shop.Db.Products.Where(product => product.DeletedAt == null);
        var sorted = await ListAsync(category is null ? rows : rows.InCategory(category), sort);
        var snapshot = state.Snapshot;

        // A search with many results selects from the sorted list, and one with few sorts them.
        foreach (var search in (string[])["", "1", "123"])
        {
            var expected = sorted
                .Intersect(
                    visible
                        .Where(product => $"{product.Title} {product.Sku}".Contains(search, StringComparison.Ordinal))
                        .Select(product => product.Id)
                )
                .ToList();
            var selection = snapshot.Select(sort, category?.Name, search == "" ? null : state.Titles.Find(new TitleQuery(search)));
            var skip = random.Next(expected.Count + 1);

            Assert.Equal(expected.Count, selection.Count);
            Assert.Equal(expected, selection.From(0));
            Assert.Equal(expected.Skip(skip), selection.From(skip));
            if (skip > 0 && sort is not (Sorting.SoldOutLast or Sorting.Published or Sorting.PublishedThenSold))
            {
                Assert.Equal(
                    expected.Skip(skip),
                    selection.After(Rank.From(snapshot.Find(expected[skip - 1])!.Value.GetPosition(sort, ShopIdentity.Default), sort))
                );
            }
        }
    }

    private static async Task<List<int>> ListAsync(IQueryable<Product> rows, Sorting sort)
    {
        Sorting? offered = sort switch
        {
            Sorting.PublishedThenSold => Sorting.Published,
            Sorting.MostLikedThenSold => Sorting.MostLiked,
            Sorting.LowestPriceThenSold => Sorting.LowestPrice,
            Sorting.HighestPriceThenSold => Sorting.HighestPrice,
            _ => null,
        };
        return offered is { } first
            ?
            [
                .. await ListAsync(rows.Where(row => !row.SoldOut), first),
                .. await ListAsync(rows.Where(row => row.SoldOut), Sorting.Published),
            ]
            : await Sort(rows, sort).Select(product => product.Id).ToListAsync();
    }

    private static IQueryable<Product> Sort(IQueryable<Product> rows, Sorting sort) =>
        sort switch
        {
            Sorting.Newest => rows.OrderByDescending(row => row.Id),
            Sorting.Published => rows.OrderByDescending(row => row.PublishedAt).ThenByDescending(row => row.Id),
            Sorting.MostLiked => rows.OrderByDescending(row => row.Likes).ThenByDescending(row => row.Id),
            Sorting.HighestPrice => rows.OrderByDescending(row => row.Price).ThenByDescending(row => row.Id),
            Sorting.LowestPrice => rows.OrderBy(row => row.Price == null)
                .ThenBy(row => row.Price)
                .ThenBy(row => row.Price == null ? -row.Id : row.Id),
            _ => rows.OrderBy(row => sort == Sorting.SoldOutLast && row.SoldOut)
                .ThenBy(row => row.Featured == null)
                .ThenBy(row => row.Featured)
                .ThenByDescending(row => sort == Sorting.SoldOutLast && row.Featured == null ? row.PublishedAt : null)
                .ThenByDescending(row => row.Id),
        };
}

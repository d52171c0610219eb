using System.Collections.Immutable;
using ProductPlatform.Catalogue;
using ProductPlatform.Search;

namespace Main.Api.Catalogue.Memory;

/// <summary>The products in the shop at one time, with their categories and orders. The object is immutable.</summary>
internal sealed class CatalogueSnapshot
{
    /// <summary>Looking up and sorting a match takes about as long as skipping this many products in a sorted list.</summary>
    private const int CostOfSortedMatch = 32;

    internal static readonly CatalogueSnapshot Empty = new();

    private static readonly SortedProducts NoProducts = new();

    private CatalogueSnapshot() { }

    internal int Count => Products.Count;

    internal bool HasPrices => PricedCount > 0;

    internal bool HasFeatured => FeaturedCount > 0;

    internal bool HasUnavailable => AvailableCount < Count;

    /// <summary>The memory for <see cref="Listing.Content"/>.</summary>
    internal long ContentBytes { get; private init; }

    /// <summary>Changes when a product enters or leaves the shop, and is equal in all replicas.</summary>
    internal long Fingerprint { get; private init; }

    internal CategoryDirectory Categories { get; private init; } = CategoryDirectory.Empty;

    internal ShopAttributes Attributes { get; private init; } = ShopAttributes.Empty;

    private FilterIndex Filters { get; init; } = new([]);

    private SortedBlocks<Listing> Products { get; init; } = SortedBlocks<Listing>.Empty;

    private SortedProducts All { get; init; } = new();

    /// <summary>By <see cref="Category.GetKey"/>.</summary>
    private ImmutableDictionary<string, SortedProducts> ByCategory { get; init; } = [];

    private int PricedCount { get; init; }

    private int FeaturedCount { get; init; }

    private int AvailableCount { get; init; }

    /// <returns>Null if the product isn't in the shop.</returns>
    internal Listing? Find(int id) => Products.Find(new Listing { Id = id });

    /// <summary>Returns those of some products that are in the shop.</summary>
    internal IEnumerable<Listing> Find(IEnumerable<int> ids)
    {
        foreach (var id in ids)
        {
            if (Find(id) is { } product)
                yield return product;
        }
    }

    /// <param name="category">The name of a category; null for all products.</param>
    /// <param name="matches">The result of a search; null for all products.</param>
    internal Selection Select(Sorting sort, string? category = null, TitleMatches? matches = null)
    {
        var list = FindList(category);
        if (matches is not null && (long)matches.Count * CostOfSortedMatch < list.Count)
            return Sort(Find(matches.Ascending()).Where(product => list == All || list.Contains(product)), sort);

        var ranks = list.Sort(sort, id => Find(id)!.Value);
        return matches is null ? new Selection(ranks) : new Selection(ranks, matches.Contains, category is null ? matches.Count : null);
    }

    /// <param name="products">Products of the category.</param>
    internal Selection Select(Sorting sort, string? category, ProductSet products)
    {
        // The fewer products match, the more of the sorted list a page must skip.
        var list = FindList(category);
        return (long)products.Count * products.Count < list.Count
            ? Sort(Find(products.ListIds()), sort)
            : new Selection(list.Sort(sort, id => Find(id)!.Value), products.Contains, products.Count);
    }

    /// <summary>Counts the products that the shop first showed at a UTC time or later. They begin the order <see cref="Sorting.Published"/>.</summary>
    internal int CountPublishedSince(DateTime start) =>
        All.Sort(Sorting.Published, id => Find(id)!.Value)
            .CountUpTo(Rank.From(new Listing { Id = 0, PublishedAt = start }, Sorting.Published));

    internal FilterBlocks GetFilterBlocks() => Filters.GetBlocks(number => new FilterBlock(FindInBlock(number), Attributes));

    internal static Selection Sort(IEnumerable<Listing> products, Sorting sort) =>
        new(SortedBlocks<Rank>.Create(products.Select(product => Rank.From(product, sort))));

    /// <param name="stored">New and changed products, each once.</param>
    /// <param name="gone">Other products, which have left the shop.</param>
    internal CatalogueSnapshot With(IReadOnlyCollection<Listing> stored, IEnumerable<int> gone)
    {
        List<Listing> old = [.. Find(stored.Select(product => product.Id).Concat(gone))];
        if (old.Count + stored.Count == 0)
            return this;

        // A like changes no filter.
        var unchanged = stored
            .Where(product => Find(product.Id)?.IsFilteredLike(product) == true)
            .Select(product => product.Id)
            .ToHashSet();
        List<Listing> leaving = [.. old.Where(product => !unchanged.Contains(product.Id))];
        List<Listing> entering = [.. stored.Where(product => !unchanged.Contains(product.Id))];
        return new CatalogueSnapshot
        {
            Products = Products.With(old, stored),
            All = All.With(old, stored),
            ByCategory = ChangeCategoryLists(old, stored),
            Categories = Categories.With(old, stored),
            Attributes = Attributes.With(leaving, entering),
            Filters = Filters.With(leaving.Concat(entering).Select(product => product.Id)),
            AvailableCount = AvailableCount + (int)SumChange(product => product.IsAvailable ? 1 : 0),
            PricedCount = PricedCount + (int)SumChange(product => product.Price is null ? 0 : 1),
            FeaturedCount = FeaturedCount + (int)SumChange(product => product.Featured is null ? 0 : 1),
            Fingerprint = Fingerprint + SumChange(product => Scatter(product.Id)),
            ContentBytes = ContentBytes + SumChange(product => PackedContent.GetSize(product.Content)),
        };

        long SumChange(Func<Listing, long> value) => stored.Sum(value) - old.Sum(value);
    }

    /// <summary>A plain sum of IDs would stay the same if 2 and 3 replaced 5. <see cref="HashCode"/> differs between processes.</summary>
    private static uint Scatter(int id) => unchecked((uint)(((ulong)id * (ulong)id * 0x9E3779B97F4A7C15) >> 32));

    private SortedProducts FindList(string? category) =>
        category is null ? All : ByCategory.GetValueOrDefault(Category.GetKey(category), NoProducts);

    private IEnumerable<Listing> FindInBlock(int number) =>
        Products
            .From(Products.CountUpTo(new Listing { Id = number * Slots.PerBlock - 1 }))
            .TakeWhile(product => Slots.GetBlock(product.Id) == number);

    private ImmutableDictionary<string, SortedProducts> ChangeCategoryLists(IEnumerable<Listing> removed, IEnumerable<Listing> added)
    {
        var leaving = GroupByCategory(removed);
        var entering = GroupByCategory(added);
        var lists = ByCategory.ToBuilder();
        foreach (var key in leaving.Concat(entering).Select(group => group.Key).Distinct())
        {
            var list = ByCategory.GetValueOrDefault(key) ?? new SortedProducts();
            lists[key] = list.With(leaving[key], entering[key]);
            if (lists[key].Count == 0)
                lists.Remove(key);
        }

        return lists.ToImmutable();
    }

    private static ILookup<string, Listing> GroupByCategory(IEnumerable<Listing> products) =>
        products.Where(product => product.Category is not null).ToLookup(product => Category.GetKey(product.Category!));
}

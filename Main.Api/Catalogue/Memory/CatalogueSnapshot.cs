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

    /// <summary>The memory for <see cref="Listing.Content"/>.</summary>
    internal long ContentBytes { get; private init; }

    internal CategoryDirectory Categories { get; private init; } = CategoryDirectory.Empty;

    private SortedBlocks<Listing> Products { get; init; } = SortedBlocks<Listing>.Empty;

    private SortedProducts All { get; init; } = new();

    /// <summary>By <see cref="Category.GetKey"/>.</summary>
    private ImmutableDictionary<string, SortedProducts> ByCategory { get; init; } = [];

    private int PricedCount { get; init; }

    private int FeaturedCount { get; init; }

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
        var list = category is null ? All : ByCategory.GetValueOrDefault(Category.GetKey(category), NoProducts);
        if (matches is not null && (long)matches.Count * CostOfSortedMatch < list.Count)
            return Sort(Find(matches.Ascending()).Where(product => list == All || list.Contains(product)), sort);

        return new Selection(list.Sort(sort, id => Find(id)!.Value), matches, category is null ? matches?.Count : null);
    }

    internal static Selection Sort(IEnumerable<Listing> products, Sorting sort) =>
        new(SortedBlocks<Rank>.Create(products.Select(product => Rank.From(product, sort))));

    /// <param name="stored">New and changed products, each once.</param>
    /// <param name="gone">Other products, which have left the shop.</param>
    internal CatalogueSnapshot With(IReadOnlyCollection<Listing> stored, IEnumerable<int> gone)
    {
        List<Listing> old = [.. Find(stored.Select(product => product.Id).Concat(gone))];
        if (old.Count + stored.Count == 0)
            return this;

        return new CatalogueSnapshot
        {
            Products = Products.With(old, stored),
            All = All.With(old, stored),
            ByCategory = ChangeCategoryLists(old, stored),
            Categories = Categories.With(old, stored),
            PricedCount = PricedCount + (int)SumChange(product => product.Price is null ? 0 : 1),
            FeaturedCount = FeaturedCount + (int)SumChange(product => product.Featured is null ? 0 : 1),
            ContentBytes = ContentBytes + SumChange(product => PackedContent.GetSize(product.Content)),
        };

        long SumChange(Func<Listing, long> value) => stored.Sum(value) - old.Sum(value);
    }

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

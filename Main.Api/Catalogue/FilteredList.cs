using Main.Api.Catalogue.Memory;
using ProductPlatform.Catalogue;
using ProductPlatform.Search;

namespace Main.Api.Catalogue;

/// <param name="Products">The length of the list if this were the only value chosen for its name.</param>
internal readonly record struct ValueCount(string Value, int Products, bool IsChosen);

/// <summary>An attribute that the shop offers as a filter.</summary>
/// <param name="Values">Those that are chosen or have products, sorted by name. Chosen ones that the shop doesn't have come last.</param>
internal sealed record AttributeCounts(string Name, List<ValueCount> Values);

/// <summary>The products of a list that pass a filter, and the counts of the values by which it can be narrowed.</summary>
/// <param name="category">The name of a category; null for all products.</param>
/// <param name="found">The results of a search; null for all products.</param>
internal sealed class FilteredList(
    CatalogueSnapshot catalogue,
    ShopIdentity shop,
    ProductFilter filter,
    string? category,
    IReadOnlyList<TitleMatches>? found = null
)
{
    /// <summary>The first day of a list of new products; null for all products.</summary>
    internal DateOnly? Since { get; init; }

    private bool IsUnfiltered => filter.IsEmpty && Since is null;

    private FilterBlocks Index => field ??= catalogue.GetFilterBlocks();

    /// <summary>The products that pass everything but the attributes.</summary>
    private ProductSet Candidates => field ??= FindCandidates();

    /// <summary>The products with one of the chosen values, by the key of each name.</summary>
    private Dictionary<string, ProductSet> Chosen =>
        field ??= filter.Attributes.Chosen.ToDictionary(attribute => Category.GetKey(attribute.Name), FindChosen);

    private ProductSet Products => field ??= Candidates.Intersect(Chosen.Values);

    /// <param name="matches">One of the results of the search; null for a list without a search.</param>
    internal Selection Select(Sorting sort, TitleMatches? matches = null)
    {
        if (IsUnfiltered)
            return catalogue.Select(sort, category, matches);

        var isWholeList = matches is null || found is [_];
        return catalogue.Select(sort, category, isWholeList ? Products : Products.Intersect(ProductSet.From(Index, matches!.Ascending())));
    }

    /// <summary>Returns the attributes that the shop offers as filters, in its order.</summary>
    internal List<AttributeCounts> CountValues() => [.. catalogue.Attributes.GetFilters(shop).Select(CountValues)];

    private AttributeCounts CountValues(ShopAttribute attribute)
    {
        // The totals of the whole shop are known.
        var counts = IsUnfiltered && category is null && found is null ? null : FindWithout(attribute).CountValues(attribute);
        var chosen = filter.Attributes.Chosen.GetValues(attribute.Name).ToLookup(text => attribute.Find(Category.GetKey(text))?.Number);
        List<int> numbers = [.. chosen.Select(group => group.Key).OfType<int>()];
        List<ValueCount> values = [];
        foreach (var (number, spellings) in attribute.Sort(NameOrder.For(shop)))
        {
            var value = new ValueCount(spellings.Usual, counts?[number] ?? spellings.Products, numbers.Contains(number));
            if (value.Products > 0 || value.IsChosen)
                values.Add(value);
        }

        values.AddRange(chosen[null].Select(unknown => new ValueCount(unknown, Products: 0, IsChosen: true)));
        return new AttributeCounts(attribute.Name, values);
    }

    /// <summary>Returns the products that pass the filter if no value of one name is chosen.</summary>
    private ProductSet FindWithout(ShopAttribute attribute) =>
        Chosen.ContainsKey(attribute.Key)
            ? Candidates.Intersect(Chosen.Where(other => other.Key != attribute.Key).Select(other => other.Value))
            : Products;

    private ProductSet FindCandidates()
    {
        var categoryKey = category is null ? null : Category.GetKey(category);
        var products = ProductSet.From(Index, block => FindCandidates(block, categoryKey));
        if (Since is { } day)
        {
            var count = catalogue.CountPublishedSince(ShopCalendar.For(shop).GetStart(day));
            products = products.Intersect(ProductSet.From(Index, catalogue.Select(Sorting.Published).From(0).Take(count)));
        }

        return found is null ? products : products.Intersect(ProductSet.From(Index, found.SelectMany(matches => matches.Ascending())));
    }

    private Slots FindCandidates(FilterBlock block, string? categoryKey)
    {
        var products = categoryKey is null ? block.FindAll() : block.FindCategory(categoryKey);
        if (filter.OnlyAvailable)
            products.IntersectWith(block.FindAvailable());
        if (!filter.HasPriceRange)
            return products;

        products.IntersectWith(block.FindPrices(filter.MinPrice ?? 0, filter.MaxPrice ?? Prices.Max));

        // A range would reveal a hidden price.
        if (shop.HidesPrice(isSoldOut: true))
            products.IntersectWith(block.FindNotSoldOut());
        return products;
    }

    private ProductSet FindChosen(ProductAttribute chosen)
    {
        var key = Category.GetKey(chosen.Name);
        var attribute = catalogue.Attributes.Find(key);
        List<int> numbers = [.. chosen.Values.Select(text => attribute?.Find(Category.GetKey(text))?.Number).OfType<int>()];
        return ProductSet.From(Index, block => block.FindValues(key, numbers));
    }
}

using Admin.Application.Shop;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products;

/// <param name="Products">The length of the list if this were the only chosen value of its name; null if it isn't counted.</param>
internal sealed record FacetValue(string Text, int? Products, bool IsChosen);

/// <summary>The values of one attribute that the product list offers as filters.</summary>
internal sealed record AttributeFacet(string Name, IReadOnlyList<FacetValue> Values)
{
    /// <summary>Counting reads the attributes of each product, so a larger shop gets no counts.</summary>
    private const int MaxCountedProducts = 2000;

    /// <summary>The page of the attribute leads to the lists of the other values.</summary>
    private const int MaxValues = 30;

    /// <param name="products">The number of products without a filter.</param>
    internal static async Task<List<AttributeFacet>> ListAsync(
        AdminDbContext db,
        ProductFilter filter,
        int products,
        ShopIdentity shop,
        CancellationToken cancellationToken
    )
    {
        var choices = filter.Facts.Attributes;
        var used = await filter.FindUsedAttributesAsync(db, cancellationToken);
        var rows = used.Products > 0 && products <= MaxCountedProducts ? await filter.ReadAttributesAsync(db, cancellationToken) : null;
        var listed = await CountAsync(rows, choices);
        var names = AttributeOperations
            .Sort(used, shop)
            .Where(attribute => shop.IsFilter(attribute.Name.Text, attribute.Values.Values.Select(value => value.Products)))
            .Take(AttributeSettings.MaxCount)
            .Select(attribute => attribute.Name.Text);
        List<AttributeFacet> facets = [];
        foreach (var name in names.UnionBy(choices.Chosen.Names, Category.GetKey))
        {
            var chosen = choices.Chosen.GetValues(name);
            var counted =
                chosen.Count == 0
                    ? listed
                    : await CountAsync(rows, chosen.Aggregate(choices, (others, value) => others.Without(name, value)));
            var attribute = (counted ?? used).Find(name);
            var values = (attribute is null ? [] : AttributeLists.FindFrequent(attribute, MaxValues))
                .UnionBy(chosen, Category.GetKey)
                .Order(NameOrder.For(shop))
                .Select(value => new FacetValue(
                    value,
                    counted is null ? null : attribute?.FindValue(value)?.Products ?? 0,
                    choices.Contains(name, value)
                ));
            facets.Add(new AttributeFacet(name, [.. values]));
        }

        return facets.FindAll(facet => facet.Values.Count > 0);
    }

    private static async Task<AttributeDirectory?> CountAsync(List<ProductAttributes>? rows, AttributeFilter filter) =>
        rows is null ? null : await AttributeDirectory.Empty.AddAsync(rows.Where(filter.Matches).ToAsyncEnumerable());
}

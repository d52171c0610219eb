using Main.Api.Catalogue;
using Main.Api.Catalogue.Memory;
using ProductPlatform.Catalogue;

namespace Main.Api.Storefront;

/// <summary>The values of one name in the form.</summary>
/// <param name="HasMore">Whether a button offers further values.</param>
/// <param name="IsExpanded">Whether the visitor has selected that button.</param>
internal sealed record FilterGroup(string Name, List<ValueCount> Values, bool HasMore, bool IsExpanded)
{
    /// <summary>A name with more values than <see cref="MaxUnfolded"/> shows this many, and the chosen ones.</summary>
    private const int Folded = 8;
    private const int MaxUnfolded = 10;
    private const int MaxExpanded = 1000;

    internal static FilterGroup From(AttributeCounts attribute, bool isExpanded)
    {
        var values = attribute.Values;
        if (values.Count <= (isExpanded ? MaxExpanded : MaxUnfolded))
            return new FilterGroup(attribute.Name, values, HasMore: false, isExpanded);

        var largest = values.OrderByDescending(value => value.Products).Take(isExpanded ? MaxExpanded : Folded).ToList();
        var shown = values.Intersect(largest.Concat(values.Where(value => value.IsChosen))).ToList();
        return new FilterGroup(attribute.Name, shown, HasMore: !isExpanded && shown.Count < values.Count, isExpanded);
    }
}

/// <summary>The form with which a visitor narrows a list.</summary>
internal sealed record FilterForm(CatalogueQuery Query, List<FilterGroup> Groups, bool HasPrices, bool HasAvailability)
{
    internal bool IsOpen => Groups.Exists(group => group.IsExpanded);

    /// <summary>The arguments of the list for which the form has no field, such as a value of a name that isn't offered as a filter.</summary>
    internal IEnumerable<KeyValuePair<string, string>> KeptArguments =>
        (Query with { Filter = ProductFilter.None, Page = 1 })
            .GetArguments()
            .Concat(
                from attribute in Query.Filter.Attributes.Chosen
                where !Groups.Exists(offered => Category.GetKey(offered.Name) == Category.GetKey(attribute.Name))
                from value in attribute.Values
                select KeyValuePair.Create(AttributeFilter.Argument, AttributeFilter.Format(attribute.Name, value))
            );

    /// <param name="expanded">The name that shows all its values.</param>
    /// <returns>Null if there is nothing to narrow.</returns>
    internal static FilterForm? Create(CataloguePage page, CatalogueSnapshot catalogue, string? expanded)
    {
        var filter = page.Query.Filter;
        if (filter.IsEmpty && page.Total <= 1)
            return null;

        var attributes = page.List!.CountValues().Where(attribute => attribute.Values.Count > 0);
        var form = new FilterForm(
            page.Query,
            [.. attributes.Select(attribute => FilterGroup.From(attribute, attribute.Name == expanded))],
            catalogue.HasPrices || filter.HasPriceRange,
            catalogue.HasUnavailable || filter.OnlyAvailable
        );
        return form.Groups.Count > 0 || form.HasPrices || form.HasAvailability ? form : null;
    }
}

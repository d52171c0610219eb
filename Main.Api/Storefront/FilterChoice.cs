using Main.Api.Catalogue;
using Main.Api.Catalogue.Memory;
using ProductPlatform.Catalogue;

namespace Main.Api.Storefront;

/// <summary>One thing that a visitor has chosen in the filter.</summary>
/// <param name="Without">The filter without it.</param>
internal sealed record FilterChoice(string Text, ProductFilter Without)
{
    /// <summary>Whether the text is the owner's, and so in the language of the shop.</summary>
    internal bool IsOwnText { get; private init; }

    internal static List<FilterChoice> List(ProductFilter filter, ShopAttributes attributes, ShopIdentity shop)
    {
        if (filter.IsEmpty)
            return [];

        List<FilterChoice> choices =
        [
            .. from attribute in shop.ArrangeAttributes(filter.Attributes.Chosen, attribute => attribute.Name)
            from value in attribute.Values
            let spelled = attributes.Spell(attribute.Name, value)
            select new FilterChoice($"{spelled.Name}: {spelled.Value}", filter.WithoutValue(attribute.Name, value)) { IsOwnText = true },
        ];
        if (filter.MinPrice is { } min)
            choices.Add(new(T("From {0}", Currencies.Format(min, shop.Currency)), filter.WithPrices(min: null, filter.MaxPrice)));
        if (filter.MaxPrice is { } max)
            choices.Add(new(T("Up to {0}", Currencies.Format(max, shop.Currency)), filter.WithPrices(filter.MinPrice, max: null)));
        if (filter.OnlyAvailable)
            choices.Add(new(T("Only available"), filter.WithUnavailable()));
        return choices;
    }

    /// <summary>Returns the search, the first day, the category and the choices of a list in one line, for a title.</summary>
    internal static string Describe(CatalogueQuery query, IEnumerable<FilterChoice> choices) =>
        string.Join(
            " · ",
            choices
                .Select(choice => choice.Text)
                .Prepend(query.Category)
                .Prepend(query.Since is { } day ? Arrivals.Describe(day) : null)
                .Prepend(query.Search)
                .Where(part => part is not (null or ""))
        );
}

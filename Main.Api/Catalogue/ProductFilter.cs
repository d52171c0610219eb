using Microsoft.AspNetCore.Http.Extensions;
using Microsoft.AspNetCore.WebUtilities;
using ProductPlatform.Catalogue;

namespace Main.Api.Catalogue;

/// <summary>The attributes, the range of prices and the availability by which a visitor narrows a list.</summary>
internal sealed class ProductFilter(AttributeFilter attributes, decimal? minPrice, decimal? maxPrice, bool onlyAvailable)
{
    internal const string MinPriceArgument = "minPrice";
    internal const string MaxPriceArgument = "maxPrice";
    internal const string AvailableArgument = "available";
    internal const string PriceRule = "Use a price such as 19.90.";

    internal static readonly ProductFilter None = new(AttributeFilter.None, minPrice: null, maxPrice: null, onlyAvailable: false);

    internal AttributeFilter Attributes => attributes;

    internal decimal? MinPrice => minPrice;

    internal decimal? MaxPrice => maxPrice;

    internal bool OnlyAvailable => onlyAvailable;

    internal bool HasPriceRange => minPrice is not null || maxPrice is not null;

    internal bool IsEmpty => attributes.IsEmpty && !HasPriceRange && !onlyAvailable;

    /// <summary>The rule of each argument that was left out because it is invalid.</summary>
    internal Dictionary<string, string[]> Errors { get; private init; } = [];

    /// <summary>The arguments of a URL, in an order that doesn't depend on that of the choices.</summary>
    internal IReadOnlyList<KeyValuePair<string, string>> Arguments => field ??= [.. ListArguments()];

    /// <summary>The arguments as one text, which <see cref="Parse(string)"/> reads.</summary>
    internal string Text => field ??= new QueryBuilder(Arguments).ToString();

    internal static bool OccursIn(IQueryCollection query) =>
        query.ContainsKey(AttributeFilter.Argument)
        || query.ContainsKey(MinPriceArgument)
        || query.ContainsKey(MaxPriceArgument)
        || query.ContainsKey(AvailableArgument);

    internal static ProductFilter Parse(string? text) => Parse(new QueryCollection(QueryHelpers.ParseQuery(text)));

    /// <summary>Reads the address of a page.</summary>
    /// <param name="currencyDecimals">Matters only for prices that a visitor has typed. The links of the shop don't need it.</param>
    internal static ProductFilter Parse(IQueryCollection query, int currencyDecimals = 2) =>
        OccursIn(query)
            ? Parse(query[AttributeFilter.Argument], query[MinPriceArgument], query[MaxPriceArgument], query[AvailableArgument], text =>
                PriceLimit.Parse(text, currencyDecimals)
            )
            : None;

    /// <summary>Ignores blank arguments, which a form sends for its empty fields. Invalid ones are left out, and are in <see cref="Errors"/>.</summary>
    /// <param name="readPrice">Null for prices as programs write them.</param>
    internal static ProductFilter Parse(
        IReadOnlyList<string?> attribute,
        string? min,
        string? max,
        string? available,
        Func<string, decimal?>? readPrice = null
    )
    {
        Dictionary<string, string[]> errors = [];
        var chosen = AttributeFilter.Parse(attribute);
        if (chosen is null)
        {
            errors[AttributeFilter.Argument] = [AttributeFilter.Rule];
            var valid = attribute.Where(argument => AttributeFilter.Parse([argument]) is { IsEmpty: false });
            chosen = AttributeFilter.Parse(valid.Take(AttributeFilter.MaxChoices))!;
        }

        if (!bool.TryParse(available, out var isAvailable) && !string.IsNullOrWhiteSpace(available))
            errors[AvailableArgument] = ["Use true or false."];

        return new ProductFilter(chosen, ParsePrice(MinPriceArgument, min), ParsePrice(MaxPriceArgument, max), isAvailable)
        {
            Errors = errors,
        };

        decimal? ParsePrice(string name, string? text)
        {
            if (string.IsNullOrWhiteSpace(text))
                return null;
            if ((readPrice ?? NumberRule.Parse)(text.Trim()) is { } price && Prices.IsValid(price))
                return price;

            errors[name] = [PriceRule];
            return null;
        }
    }

    internal ProductFilter WithoutValue(string name, string value) =>
        new(attributes.Without(name, value), minPrice, maxPrice, onlyAvailable);

    internal ProductFilter WithPrices(decimal? min, decimal? max) => new(attributes, min, max, onlyAvailable);

    internal ProductFilter WithUnavailable() => new(attributes, minPrice, maxPrice, onlyAvailable: false);

    private IEnumerable<KeyValuePair<string, string>> ListArguments()
    {
        foreach (var argument in attributes.ToArguments())
            yield return new(AttributeFilter.Argument, argument);
        if (PriceLimit.Format(minPrice) is { } min)
            yield return new(MinPriceArgument, min);
        if (PriceLimit.Format(maxPrice) is { } max)
            yield return new(MaxPriceArgument, max);
        if (onlyAvailable)
            yield return new(AvailableArgument, "true");
    }
}

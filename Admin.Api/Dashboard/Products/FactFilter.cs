using Admin.Importing.Fields;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products;

/// <summary>The filters of the product list that visitors have too, with the same arguments: attributes, price and availability.</summary>
internal sealed class FactFilter(IQueryCollection query)
{
    internal const string MinPriceName = "minPrice";
    internal const string MaxPriceName = "maxPrice";
    internal const string AvailableName = "available";

    /// <summary>Keeps the form from sending a price that is no number.</summary>
    internal const string PricePattern = @"\s*(\d+([.,]\d*)?|[1-9]\d{0,2}([.,'’\s])(\d{3}\3)*\d{3}((?!\3)[.,]\d*)?)\s*";

    internal AttributeFilter Attributes { get; } =
        AttributeFilter.Parse(query[AttributeFilter.Argument]) ?? throw new InvalidFilterException(AttributeFilter.Argument);

    internal decimal? MinPrice { get; } = query.Value(MinPriceName, ParsePrice);
    internal decimal? MaxPrice { get; } = query.Value(MaxPriceName, ParsePrice);

    /// <summary>Whether sold-out and reserved products are left out.</summary>
    internal bool IsAvailable { get; } = query.Choice(AvailableName, ["true", "false"]) == "true";

    internal bool IsEmpty => Attributes.IsEmpty && MinPrice is null && MaxPrice is null && !IsAvailable;

    /// <summary>Equal for equal filters.</summary>
    internal object Key => (Attributes.Chosen, MinPrice, MaxPrice, IsAvailable);

    internal IQueryable<Product> ApplyPriceAndAvailability(IQueryable<Product> rows)
    {
        if (MinPrice is { } min)
            rows = rows.Where(row => row.Price >= min);
        if (MaxPrice is { } max)
            rows = rows.Where(row => row.Price <= max);
        return IsAvailable ? rows.Where(row => !row.SoldOut && !row.Reserved) : rows;
    }

    /// <summary>Returns each choice with the URL of the list without it.</summary>
    internal IEnumerable<(string Label, string Url)> ListChoices(HttpRequest request)
    {
        foreach (var (name, values) in Attributes.Chosen)
        {
            foreach (var value in values)
                yield return (T("{0}: {1}", name, value), Replace(AttributeFilter.Argument, Attributes.Without(name, value).ToArguments()));
        }

        if (MinPrice is { } min)
            yield return (T("{0}: {1}", T("Lowest price"), PriceText.Format(min, PriceMarks.UserSeparator)), Replace(MinPriceName));
        if (MaxPrice is { } max)
            yield return (T("{0}: {1}", T("Highest price"), PriceText.Format(max, PriceMarks.UserSeparator)), Replace(MaxPriceName));
        if (IsAvailable)
            yield return (T("Only available products"), Replace(AvailableName));

        string Replace(string argument, params IEnumerable<string?> values) =>
            request.With([(PageLinks.Key, null), (argument, null), .. values.Select(value => (argument, value))]);
    }

    private static decimal? ParsePrice(string text) => PriceText.Parse(text.Trim()).GetValue(PriceMarks.UserSeparator);
}

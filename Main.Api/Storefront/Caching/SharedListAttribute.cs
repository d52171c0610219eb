using Main.Api.Catalogue;
using Main.Api.Catalogue.Memory;
using Microsoft.Extensions.Primitives;
using ProductPlatform.Search;

namespace Main.Api.Storefront.Caching;

/// <summary>Marks the list of products. Addresses that select the same page share an entry of the cache.</summary>
internal sealed class SharedListAttribute : SharedResponseAttribute
{
    public SharedListAttribute()
        : base("q", "category", "sort", "page", "expand", Arrivals.Argument, SharedList.Argument) => TakesFilter = true;

    /// <summary>The page reads only the first value. A value that it refuses stays as it is, so it never finds a stored response.</summary>
    private protected override StringValues Parse(string name, StringValues values) =>
        (name, values.FirstOrDefault()) switch
        {
            ("q", { Length: <= SearchText.MaxLength } text) => Omit(text.Trim(), ""),
            ("category", var text) => Omit(text, ""),
            (Arrivals.Argument, var text) when Arrivals.Parse(text) is { } day => Arrivals.Format(day),
            ("sort", var key) => ProductOrder.Parse(key) is null ? null : Omit(key, CatalogueQuery.DefaultSort.ToKey()),
            ("page", var text) when int.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var page) => Omit(
                Math.Max(1, page).ToString(CultureInfo.InvariantCulture),
                "1"
            ),
            (_, var text) => text,
        };

    private static string? Omit(string? value, string defaultValue) => value == defaultValue ? null : value;
}

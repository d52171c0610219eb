using System.Collections.Concurrent;
using System.Globalization;

namespace ProductPlatform.Catalogue;

/// <summary>
/// Sorts the owner's names by the alphabet of the shop's language: in Swedish, Ä follows Z. Numbers are sorted by their value, so 80 cm
/// comes before 120 cm. Only identical names are equal.
/// </summary>
public sealed class NameOrder : IComparer<string>
{
    /// <summary>The order of a shop without a language.</summary>
    public static readonly NameOrder Default = new(CultureInfo.InvariantCulture.CompareInfo);

    private static readonly ConcurrentDictionary<(string Language, string? Country), NameOrder> Known = new();

    private readonly CompareInfo _alphabet;

    private NameOrder(CompareInfo alphabet) => _alphabet = alphabet;

    /// <summary>Returns the same object as long as the language and the country stay, so it can be the key of a sorted list.</summary>
    public static NameOrder For(ShopIdentity shop) => shop.Language is { } code ? Known.GetOrAdd((code, shop.Country), Create) : Default;

    public int Compare(string? x, string? y) =>
        _alphabet.Compare(x, y, CompareOptions.IgnoreCase | CompareOptions.NumericOrdering) is not 0 and var order
            ? order
            : string.CompareOrdinal(x, y);

    /// <summary>The country can matter: China sorts by pronunciation, and Taiwan by strokes. An unknown code falls back to the default.</summary>
    private static NameOrder Create((string Language, string? Country) shop) =>
        new(CompareInfo.GetCompareInfo(shop.Country is null ? shop.Language : $"{shop.Language}-{shop.Country}"));
}

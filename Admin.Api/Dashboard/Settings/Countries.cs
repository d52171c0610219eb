using System.Collections.Frozen;
using PhoneNumbers;

namespace Admin.Api.Dashboard.Settings;

/// <summary>The countries that a shop can be in. The library of phone numbers has their names in all languages, unlike .NET.</summary>
internal static class Countries
{
    /// <summary>Ascension and Tristan da Cunha have numbering plans of their own, but belong to SH in ISO 3166.</summary>
    private static readonly FrozenDictionary<string, string?> CurrencyByCode = PhoneNumberUtil
        .GetInstance()
        .GetSupportedRegions()
        .Except(["AC", "TA"])
        .ToFrozenDictionary(code => code, ReadCurrency);

    internal static bool Contains(string code) => CurrencyByCode.ContainsKey(code);

    internal static string? FindCurrency(string? code) => CurrencyByCode.GetValueOrDefault(code ?? "");

    internal static IEnumerable<(string Code, string Name)> List() =>
        CurrencyByCode.Keys.Select(code => (Code: code, Name: GetName(code))).OrderBy(country => country.Name, Language.Current.Comparer);

    /// <summary>Returns the region of the browser's first language, or else the usual country of that language.</summary>
    internal static string? Propose(HttpRequest request)
    {
        var tags = AcceptLanguage.Read(request).Select(tag => tag.ToUpperInvariant().Split('-')).ToList();
        if (tags is not [[var language, ..], ..])
            return null;

        // Firefox sends "de, en-US", whose region says nothing about the user.
        var named = tags.Where(tag => tag[0] == language).SelectMany(tag => tag.Skip(1)).ToList();
        return named.Count > 0 ? named.Find(Contains) : FindUsual(language);
    }

    private static string? FindUsual(string language) =>
        CultureInfo
            .GetCultures(CultureTypes.NeutralCultures)
            .Where(culture => culture.Name.Equals(language, StringComparison.OrdinalIgnoreCase))
            .Select(culture => CultureInfo.CreateSpecificCulture(culture.Name).Name.Split('-')[^1])
            .FirstOrDefault(Contains);

    private static string GetName(string code) =>
        code == "XK" ? "Kosovo" : new Locale(Language.Current.Code, code).GetDisplayCountry(Language.Current.Code);

    private static string? ReadCurrency(string code)
    {
        try
        {
            // The system's ICU can be older than the euro in these countries.
            return code is "BG" or "HR" ? "EUR" : new RegionInfo(code).ISOCurrencySymbol;
        }
        catch (ArgumentException)
        {
            return null;
        }
    }
}

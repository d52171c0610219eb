namespace Admin.Api.Dashboard.Shop;

/// <summary>Names the currencies. .NET knows a currency's name only in English and in the languages of its countries.</summary>
internal static class CurrencyChoices
{
    private static readonly ILookup<string, Usage> Usages = CultureInfo
        .GetCultures(CultureTypes.SpecificCultures)
        .Select(Usage.From)
        .OfType<Usage>()
        .ToLookup(usage => usage.Region.ISOCurrencySymbol);

    /// <param name="current">The shop's currency, which the system may no longer list.</param>
    internal static List<(string Value, string Label)> List(string current) =>
        [
            .. Currencies
                .Codes.Union([current])
                .Select(code => (Value: code, Label: Describe(code)))
                .OrderBy(choice => choice.Label == choice.Value)
                .ThenBy(choice => choice.Label, StringComparer.Create(Language.Current.Culture, ignoreCase: true)),
        ];

    private static string Describe(string code)
    {
        var local = Usages[code].FirstOrDefault(usage => usage.Language == Language.Current.Code);
        if ((local ?? Usages[code].MinBy(usage => usage.Language != "en")) is not { Region: { CurrencyEnglishName.Length: > 0 } region })
            return code;

        var name = local is null ? region.CurrencyEnglishName : region.CurrencyNativeName;
        var sign = Usages[code].GroupBy(usage => usage.Region.CurrencySymbol).MaxBy(same => same.Count())!.Key;
        return $"{name} ({sign})";
    }

    private sealed record Usage(string Language, RegionInfo Region)
    {
        internal static Usage? From(CultureInfo culture)
        {
            try
            {
                return new Usage(culture.TwoLetterISOLanguageName, new RegionInfo(culture.Name));
            }
            catch (ArgumentException)
            {
                return null;
            }
        }
    }
}

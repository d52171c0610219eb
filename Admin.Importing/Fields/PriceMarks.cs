using System.Collections.Frozen;

namespace Admin.Importing.Fields;

/// <summary>
/// Decides whether the mark in a price such as "1,250" separates thousands or decimal places. Each method returns the decimal separator of
/// the text, or null if it can't tell.
/// </summary>
public static class PriceMarks
{
    /// <summary>The decimal separator that most cultures with a currency use.</summary>
    private static readonly Lazy<FrozenDictionary<string, char>> UsualSeparators = new(() =>
        CultureInfo
            .GetCultures(CultureTypes.SpecificCultures)
            .GroupBy(culture => new RegionInfo(culture.Name).ISOCurrencySymbol, culture => culture.NumberFormat.CurrencyDecimalSeparator)
            .ToFrozenDictionary(marks => marks.Key, marks => 2 * marks.Count(mark => mark == ",") > marks.Count() ? ',' : '.')
    );

    /// <summary>The words that people write for a currency, with a sign that it has.</summary>
    public static readonly FrozenDictionary<string, string> SignsByName = new (string Sign, string Names)[]
    {
        ("€", "euro euros"),
        ("$", "dollar dollars"),
        ("£", "pound pounds"),
        ("CHF", "Fr Frs SFr SFrs franc francs Franken franco franchi"),
    }
        .SelectMany(currency => currency.Names.Split(' '), (currency, name) => KeyValuePair.Create(name, currency.Sign))
        .ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);

    /// <summary>That of prices in lists. In French-speaking Switzerland, other numbers have another one.</summary>
    public static char UserSeparator => UserFormat.CurrencyDecimalSeparator == "," ? ',' : '.';

    private static NumberFormatInfo UserFormat => PageCulture.Current.NumberFormat;

    public static bool IsSignOf(string sign, string currency) =>
        Currencies
            .GetSigns(currency)
            .Select(CurrencySigns.Simplify)
            .Contains(CurrencySigns.Simplify(SignsByName.GetValueOrDefault(sign, sign)), StringComparer.OrdinalIgnoreCase);

    /// <summary>Asks the currency first, then the user's language.</summary>
    public static char? Find(string text, string currency) => FindByCurrency(text, currency) ?? FindByLanguage(text);

    /// <summary>Most currencies have no prices with three decimal places, and a few have only such prices.</summary>
    public static char? FindByCurrency(string text, string currency)
    {
        var mark = GetMark(text);
        var isUsualSeparator = UsualSeparators.Value.GetValueOrDefault(currency, mark) == mark;
        return Currencies.GetDecimals(currency) switch
        {
            0 => GetOther(mark),
            >= 3 => isUsualSeparator ? mark : null,
            _ => isUsualSeparator ? null : GetOther(mark),
        };
    }

    /// <summary>A language may not use the mark at all. For example, French numbers have no point.</summary>
    public static char? FindByLanguage(string text) =>
        GetMark(text).ToString() is var mark && (mark == UserFormat.CurrencyDecimalSeparator || mark == UserFormat.CurrencyGroupSeparator)
            ? UserSeparator
            : null;

    private static char GetMark(string text) => text.Contains(',') ? ',' : '.';

    private static char GetOther(char mark) => mark == ',' ? '.' : ',';
}

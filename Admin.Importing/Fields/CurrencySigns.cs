using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace Admin.Importing.Fields;

/// <summary>Reads the currency around a price. Other words are refused, because they can change the value, as in "5k" or "2 Mio".</summary>
internal static partial class CurrencySigns
{
    private static readonly Lazy<FrozenSet<string>> Signs = new(() =>
        Currencies
            .Codes.SelectMany(Currencies.GetSigns)
            .Concat(CultureInfo.GetCultures(CultureTypes.SpecificCultures).Select(culture => culture.NumberFormat.CurrencySymbol))
            .Concat(PriceMarks.SignsByName.Keys)
            .Select(Simplify)
            .ToFrozenSet(StringComparer.OrdinalIgnoreCase)
    );

    /// <summary>Returns the most exact sign in the texts before and after a number; null if they are no currency.</summary>
    internal static string? Find(string before, string after)
    {
        // "50p" and "5 K" are no prices in pula and kwacha.
        if (Simplify(after) is [var letter] && (char.IsAsciiLetterLower(letter) || letter is 'K' or 'M' or 'P'))
            return null;
        if (before.Length == 0 || after.Length == 0)
            return Find(before + after);

        // The country can be on the other side, as in "$5 US".
        return (Find(before), Find(after)) is ({ } first, { } last)
            ? (first.Length > last.Length ? first : last)
            : FindWithCountry(before + after);
    }

    private static string? Find(string text) =>
        Simplify(text) switch
        {
            [var letter] when char.IsAsciiLetterLower(letter) => null,
            var sign when Signs.Value.Contains(sign) => text.Trim().TrimEnd('.'),
            var sign => FindWithCountry(text) ?? (Symbol.IsMatch(sign) ? sign : null),
        };

    /// <summary>Reads a symbol that many currencies share, beside a country or a code: "$ CA" and "CAD $".</summary>
    private static string? FindWithCountry(string text)
    {
        if (SymbolAndLetters.Match(Simplify(text)) is not { Success: true } match)
            return null;

        var letters = match.Groups["letters"].Value;
        var sign = letters + match.Groups["symbol"].Value;
        return Signs.Value.Contains(sign) ? sign
            : Currencies.Codes.Contains(letters, StringComparer.OrdinalIgnoreCase) ? letters
            : null;
    }

    /// <summary>Removes what people vary: spaces, invisible marks and the point of an abbreviation.</summary>
    internal static string Simplify(string text) =>
        string.Concat(text.Where(sign => !char.IsWhiteSpace(sign) && char.GetUnicodeCategory(sign) != UnicodeCategory.Format)).TrimEnd('.');

    [GeneratedRegex(@"^[A-Z]{0,3}[\p{Sc}-[¢]]$", RegexOptions.None, 5000)]
    private static partial Regex Symbol { get; }

    [GeneratedRegex(
        @"^((?<letters>[A-Za-z]{2,3})(?<symbol>\p{Sc})|(?<symbol>\p{Sc})(?<letters>[A-Za-z]{2,3}))$",
        RegexOptions.ExplicitCapture,
        5000
    )]
    private static partial Regex SymbolAndLetters { get; }
}

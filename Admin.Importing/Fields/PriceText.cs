using System.Text.RegularExpressions;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

/// <summary>A price as people write it, with its value for each decimal separator. "1,250" has two values, and "19,90" has one.</summary>
public sealed partial record PriceText(decimal? WithPoint, decimal? WithComma)
{
    private const int MaxLength = 50;

    private static readonly PriceText None = new(null, null);

    /// <summary>The symbol, code or name of the currency in the text; null if it has none.</summary>
    public string? Currency { get; init; }

    public bool IsAmbiguous => WithPoint is not null && WithComma is not null && WithPoint != WithComma;

    /// <summary>The decimal separator that the writer of this text must use; null if both or none fit.</summary>
    public char? Separator =>
        (WithPoint, WithComma) switch
        {
            (not null, null) => '.',
            (null, not null) => ',',
            _ => null,
        };

    public static PriceText Parse(string text)
    {
        if (text.Length == 0)
            return None;

        // An import reads each price several times, and most have this form.
        if (Plain.IsMatch(text))
        {
            var value = NumberRule.Parse(text.Replace(',', '.'));
            return new PriceText(text.Contains(',') ? null : value, text.Contains('.') ? null : value);
        }

        text = text.Length > MaxLength ? text : string.Concat(PastedText.Clean(text).Select(ToAscii));
        if (text.Length > MaxLength || Parts.Match(text) is not { Success: true } parts)
            return None;

        var (before, after) = (parts.Groups["before"].Value, parts.Groups["after"].Value);
        var currency = before + after == "" ? null : CurrencySigns.Find(before, after);
        if (currency is null && before + after != "")
            return None;

        var number = CentsAfterCode.Match(text) is { Success: true } cents ? cents.Groups[1].Value : parts.Groups["number"].Value;
        return new PriceText(WrittenNumber.Read(number, '.'), WrittenNumber.Read(number, ',')) { Currency = currency };
    }

    /// <summary>Writes a price so that it has the same value in every language: no groups, and never three decimal places.</summary>
    public static string Format(decimal price, char separator = '.') =>
        price.ToString(decimal.Round(price, 2) == price ? "0.00" : "0.0000########", CultureInfo.InvariantCulture).Replace('.', separator);

    /// <summary>Returns the value; null if the text is no price, or if it is ambiguous and the separator is unknown.</summary>
    public decimal? GetValue(char? separator) =>
        separator switch
        {
            _ when !IsAmbiguous => WithPoint ?? WithComma,
            '.' => WithPoint,
            ',' => WithComma,
            _ => null,
        };

    internal static string ToAsciiDigits(string text) =>
        Ascii.IsValid(text) ? text : string.Concat(text.Select(sign => char.IsDigit(sign) ? ToAscii(sign) : sign));

    /// <summary>Shift JIS has a backslash for the yen.</summary>
    private static char ToAscii(char sign) => sign == '\\' ? '¥' : WrittenNumber.ToAscii(sign);

    [GeneratedRegex(@"^[0-9]{1,12}([.,][0-9]{1,2})?\z", RegexOptions.ExplicitCapture, 5000)]
    private static partial Regex Plain { get; }

    /// <summary>A number with a currency before or after it. Any dash can replace the cents, as in "19,–", "1’250.—" and "120:-".</summary>
    [GeneratedRegex(
        $$"""^(?<before>[^0-9]*(\p{Sc}|[\p{L}\p{M}\p{Cs}/]\.?))?\s*(?<number>[0-9.,{{WrittenNumber.Apostrophes}}\s]*[0-9][.,]?)(((?<=[.,])\s?|:)[\p{Pd}−=]{1,2})?\s*(?<after>[^0-9]*)$""",
        RegexOptions.None,
        5000
    )]
    private static partial Regex Parts { get; }

    /// <summary>A code is no abbreviation, so the point in "EUR.99" is a decimal one. That in "Rs.99" isn't.</summary>
    [GeneratedRegex(@"^\s*(?:[A-Z]{3}|(?i:eur|usd|gbp|chf|euros?|dollars?))(\.[0-9]{1,2})\s*$", RegexOptions.None, 5000)]
    private static partial Regex CentsAfterCode { get; }
}

using System.Globalization;
using System.Text.RegularExpressions;

namespace ProductPlatform.Catalogue;

/// <summary>Reads a number as people write it, with groups of digits and either decimal separator.</summary>
public static partial class WrittenNumber
{
    /// <summary>What keyboards make of the Swiss separator of thousands.</summary>
    public const string Apostrophes = "'’‘`´′";

    /// <summary>Returns null if the text is no number with this decimal separator.</summary>
    public static decimal? Read(string number, char separator)
    {
        var parts = number.Split(separator, 2);
        var fraction = parts.ElementAtOrDefault(1) ?? "";
        if (!WholeNumber.IsMatch(parts[0]) || !fraction.All(char.IsAsciiDigit))
            return null;

        return NumberRule.Parse($"{string.Concat(parts[0].Where(char.IsAsciiDigit))}.{fraction}");
    }

    /// <summary>Japanese and Arabic keyboards have digits and separators of their own.</summary>
    public static char ToAscii(char sign) =>
        sign switch
        {
            '．' or '٫' => '.',
            '，' or '٬' or '،' or '⹁' => ',',
            _ => char.IsDigit(sign) ? (char)('0' + CharUnicodeInfo.GetDecimalDigitValue(sign)) : sign,
        };

    /// <summary>Digits without groups, or with one kind of separator. In India, all groups but the last have two digits.</summary>
    [GeneratedRegex($$"""^(?:[0-9]*|[1-9][0-9]{0,2}([.,{{Apostrophes}}\s])(?:[0-9]{2,3}\1)*[0-9]{3})$""", RegexOptions.None, 5000)]
    private static partial Regex WholeNumber { get; }
}

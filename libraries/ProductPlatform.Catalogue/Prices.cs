using System.Globalization;

namespace ProductPlatform.Catalogue;

/// <summary>The range of prices. Spreadsheets keep 15 digits exactly, and no currency has more than four decimal places.</summary>
public static class Prices
{
    public const int Digits = 15;
    public const int Decimals = 4;
    public const decimal Max = 99_999_999_999.9999m;

    public static bool IsValid(decimal price) => Check(price) is null;

    public static FieldFault? Check(decimal price) =>
        price switch
        {
            < 0 => FieldFault.Negative,
            > Max => FieldFault.TooLarge,
            _ when decimal.Round(price, Decimals) != price => FieldFault.TooManyDecimals,
            _ => null,
        };

    /// <summary>Parses a number such as 19.90 or 2e3, without checking its range. Returns null for any other text.</summary>
    public static decimal? Parse(string? text) =>
        decimal.TryParse(text, NumberStyles.AllowDecimalPoint | NumberStyles.AllowExponent, CultureInfo.InvariantCulture, out var number)
        && HasAllDigits(number, text)
            ? number
            : null;

    /// <summary>Whether a number has all digits of the text from which it was parsed. Parsers round silently, so 1e-30 becomes 0.</summary>
    public static bool HasAllDigits(decimal number, string text) =>
        GetSignificantDigits(text) == GetSignificantDigits(number.ToString(CultureInfo.InvariantCulture));

    /// <summary>Returns the same value with two decimal places, or more if it needs them. Equal prices then have the same text.</summary>
    public static decimal Normalize(decimal price) =>
        IsValid(price) ? decimal.Parse(price.ToString("0.00##", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture) : price;

    private static string GetSignificantDigits(string number) =>
        string.Concat(number.Split('e', 'E')[0].Where(char.IsAsciiDigit)).Trim('0');
}

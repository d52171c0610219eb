using System.Globalization;

namespace ProductPlatform.Catalogue;

/// <summary>What a number must satisfy to be stored. It is never negative.</summary>
/// <param name="decimals">The most decimal places; 0 for a whole number.</param>
/// <param name="minDecimals">The decimal places that its text always has.</param>
public sealed class NumberRule(decimal max, int decimals, int minDecimals = 0)
{
    /// <summary>A sum has the decimal places of the summand that has more.</summary>
    private readonly decimal _paddedZero = new(0, 0, 0, isNegative: false, (byte)minDecimals);

    public decimal Max => max;

    public int Decimals => decimals;

    /// <summary>The digits before and after the decimal point together.</summary>
    public int Digits => decimal.Truncate(max).ToString(CultureInfo.InvariantCulture).Length + decimals;

    /// <summary>Parses a number such as 19.90 or 2e3, without checking its range. Returns null for any other text.</summary>
    public static decimal? Parse(string? text) =>
        decimal.TryParse(text, NumberStyles.AllowDecimalPoint | NumberStyles.AllowExponent, CultureInfo.InvariantCulture, out var number)
        && HasAllDigits(number, text)
            ? number
            : null;

    /// <summary>Whether a number has all digits of the text from which it was parsed. Parsers round silently, so 1e-30 becomes 0.</summary>
    public static bool HasAllDigits(decimal number, string text) =>
        GetSignificantDigits(text) == GetSignificantDigits(number.ToString(CultureInfo.InvariantCulture));

    public FieldFault? Check(decimal number) =>
        number switch
        {
            < 0 => FieldFault.Negative,
            _ when number > max => FieldFault.TooLarge,
            _ when decimal.Round(number, decimals) != number => FieldFault.TooManyDecimals,
            _ => null,
        };

    /// <summary>Returns the same value without needless zeros. Equal numbers then have the same text.</summary>
    public decimal Normalize(decimal number)
    {
        if (Check(number) is not null)
            return number;

        var places = minDecimals;
        while (decimal.Round(number, places) != number)
            places++;

        // A zero can have a sign.
        return Math.Abs(decimal.Round(number, places) + _paddedZero);
    }

    public decimal? Normalize(decimal? number) => number is { } known ? Normalize(known) : null;

    private static string GetSignificantDigits(string number) =>
        string.Concat(number.Split('e', 'E')[0].Where(char.IsAsciiDigit)).Trim('0');
}

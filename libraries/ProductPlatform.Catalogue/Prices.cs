namespace ProductPlatform.Catalogue;

/// <summary>The range of prices. Spreadsheets keep 15 digits exactly, and no currency has more than four decimal places.</summary>
public static class Prices
{
    public const int Digits = 15;
    public const int Decimals = 4;
    public const decimal Max = 99_999_999_999.9999m;

    public static readonly NumberRule Rule = new(Max, Decimals, minDecimals: 2);

    public static bool IsValid(decimal price) => Check(price) is null;

    public static FieldFault? Check(decimal price) => Rule.Check(price);

    /// <summary>Returns the same value with two decimal places, or more if it needs them. Equal prices then have the same text.</summary>
    public static decimal Normalize(decimal price) => Rule.Normalize(price);
}

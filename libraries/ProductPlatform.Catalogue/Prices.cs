using System.Globalization;

namespace ProductPlatform.Catalogue;

/// <summary>The range of prices. Spreadsheets keep 15 digits exactly, and no currency has more than four decimal places.</summary>
public static class Prices
{
    public const int Digits = 15;
    public const int Decimals = 4;
    public const decimal Max = 99_999_999_999.9999m;

    public static bool IsValid(decimal price) => price is >= 0 and <= Max && decimal.Round(price, Decimals) == price;

    /// <summary>Returns the same value with two decimal places, or more if it needs them. Equal prices then have the same text.</summary>
    internal static decimal Normalize(decimal price) =>
        IsValid(price) ? decimal.Parse(price.ToString("0.00##", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture) : price;
}

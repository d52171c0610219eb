namespace Admin.Languages;

public static class Numbers
{
    /// <summary>Formats a whole number in the culture of the user.</summary>
    public static string Format<TNumber>(TNumber number)
        where TNumber : IFormattable => number.ToString("#,0", PageCulture.Current);

    /// <summary>Formats a share as a percentage with one decimal place; a dash for null.</summary>
    public static string FormatRate(double? rate) => rate?.ToString("P1", PageCulture.Current) ?? "–";

    /// <summary>Parses digits, such as an ID, in every culture; null for 0 and for another text.</summary>
    public static int? ParsePositive(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number > 0 ? number : null;

    /// <summary>Keeps the 15 digits that a spreadsheet shows. A cast would turn 1.005 into 1.004999…, which rounds down.</summary>
    /// <exception cref="OverflowException">The number is too large for a decimal.</exception>
    public static decimal ToDecimal(double number) =>
        decimal.Parse(number.ToString("G15", CultureInfo.InvariantCulture), NumberStyles.Float, CultureInfo.InvariantCulture);
}

namespace Admin.Api.Languages;

internal static class Numbers
{
    /// <summary>Formats a whole number in the culture of the user.</summary>
    internal static string Format<TNumber>(TNumber number)
        where TNumber : IFormattable => number.ToString("#,0", PageCulture.Current);

    /// <summary>Parses digits, such as an ID, in every culture; null for 0 and for another text.</summary>
    internal static int? ParsePositive(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number > 0 ? number : null;
}

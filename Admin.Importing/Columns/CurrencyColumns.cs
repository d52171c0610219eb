using Admin.Importing.Fields;

namespace Admin.Importing.Columns;

/// <summary>Finds a currency that a table names outside the cells of its prices.</summary>
internal static class CurrencyColumns
{
    private static readonly Vocabulary Headings = new("currency, currency code, price currency, Währung, moneda, divisa, devise");

    private static readonly Lazy<HashSet<string>> Codes = new(() => [.. Currencies.Codes]);

    /// <summary>Returns the code or the symbol in a heading such as "Price EUR", "Preis (€)" or "Cena (zł)".</summary>
    internal static string? FindInHeading(string heading) =>
        Vocabulary.GetWords(heading).FirstOrDefault(Codes.Value.Contains)
        ?? heading.Where(sign => char.GetUnicodeCategory(sign) == UnicodeCategory.CurrencySymbol).Select(char.ToString).FirstOrDefault()
        ?? FindLocalSign(heading);

    internal static int? FindColumn(TableLocation table) => table.FindColumn(Headings);

    /// <summary>Many signs are also words, so one without an accent counts only in brackets.</summary>
    private static string? FindLocalSign(string heading) =>
        Vocabulary.GetWords(heading) is [_, .., var last]
        && (heading.Contains($"({last})", StringComparison.Ordinal) || !Ascii.IsValid(last))
            ? CurrencySigns.Find(last, "")
            : null;
}

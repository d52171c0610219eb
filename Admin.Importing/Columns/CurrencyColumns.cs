using Admin.Importing.Fields;

namespace Admin.Importing.Columns;

/// <summary>Finds a currency that a table names outside the cells of its prices.</summary>
internal static class CurrencyColumns
{
    private static readonly Vocabulary Headings = new("currency, currency code, price currency, Währung, moneda, divisa, devise");

    private static readonly Lazy<HashSet<string>> Codes = new(() => [.. Currencies.Codes]);

    /// <summary>Returns the code or the symbol in a heading such as "Price EUR" or "Preis (€)".</summary>
    internal static string? FindInHeading(string heading) =>
        Vocabulary.GetWords(heading).FirstOrDefault(Codes.Value.Contains)
        ?? heading.Where(sign => char.GetUnicodeCategory(sign) == UnicodeCategory.CurrencySymbol).Select(char.ToString).FirstOrDefault();

    internal static int? FindColumn(TableLocation table) => table.FindColumn(Headings);
}

using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;

namespace Admin.Importing.Planning;

/// <summary>Recognizes the rows of a table that aren't products of their own. Call it in the order of the rows.</summary>
internal sealed class RowClassifier(ColumnMap map)
{
    private static readonly Vocabulary TypeHeadings = new("field type, item type, item, type, Typ, tipo");
    private static readonly Vocabulary VariantTypes = new("variation, variant, Variante, variación, image, media");
    private static readonly Vocabulary Totals = new(
        "total, totals, subtotal, grand total, sum, Summe, Gesamt, Gesamtsumme, Zwischensumme, Ergebnis, suma, somme, sous-total, total général"
    );

    private readonly int? _typeColumn = map.Table.FindColumn(TypeHeadings);
    private readonly Dictionary<string, string> _titlesByHandle = [];

    /// <summary>Returns the line of the preview for such a row; null for a product.</summary>
    internal ImportLine? Classify(SheetRow row)
    {
        if (FindReasonToSkip(row) is { } reason)
            return ImportLine.WithoutProduct(row.Number, RowOutcome.Skipped, row.Cells[0].Text) with { Reason = reason };

        return FindVariantTitle(map.Translate(row, isProduct: false)) is { } title
            ? ImportLine.WithoutProduct(row.Number, RowOutcome.Variant, title)
            : null;
    }

    /// <summary>In a text file, a missing or an unquoted separator moves values to the wrong columns.</summary>
    internal string? CheckValueCount(SheetRow row)
    {
        if (row.ValueCount is not { } count || map.Table.Header.ValueCount is not { } expected || count == expected)
            return null;

        var named = map.Table.Header.Cells[^1].Column + 1;
        var filled = row.Cells[^1].Column + 1;
        var isWrong = filled > named || (map.Format.NeedsAllValues && count < named);
        return isWrong ? T("There are {0} values for {1} columns.", filled > named ? filled : count, named) : null;
    }

    private string? FindReasonToSkip(SheetRow row)
    {
        if (row.Number < map.Table.Header.Number)
            return T("This row is above the names of the columns.");

        if (row.Cells.Select(cell => cell.Text).SequenceEqual(map.Table.Header.Cells.Select(cell => cell.Text)))
            return T("This row repeats the names of the columns.");

        if (IsRule(row) || IsComment(row))
            return T("This row is a comment or a dividing line.");

        return IsTotal(row) ? T("This row is a total.") : null;
    }

    /// <summary>Finds the lines and code fences of Markdown.</summary>
    private static bool IsRule(SheetRow row) => row.Cells.All(cell => cell.Text.Length >= 3 && cell.Text.All("-=_~`+:| ".Contains));

    private static bool IsComment(SheetRow row) => row.Cells is [var only] && only.Text.StartsWith("# ", StringComparison.Ordinal);

    /// <summary>A product can have the name "Total", but then it has a picture or another text.</summary>
    private static bool IsTotal(SheetRow row) =>
        Totals.Contains(row.Cells[0].Text)
        && row.Cells.Skip(1).All(cell => cell.Number is not null || cell.IsError || !cell.Text.Any(char.IsLetter));

    private string? FindVariantTitle(SheetRow row)
    {
        var title = map.ReadText(row, ProductField.Title);
        if (row[map.HandleColumn] is { IsEmpty: false, Text: var handle })
        {
            if (_titlesByHandle.TryGetValue(handle, out var product) && (title.Length == 0 || title == product || map.IsHandleChosen))
                return product;

            _titlesByHandle[handle] = title;
        }

        // A title that is merged over several rows names one product.
        if (map.GetCell(row, ProductField.Title).IsRepeated)
            return title;

        var type = row[_typeColumn].Text.Split(',', 2)[0];
        var belongsToAnother = title.Length == 0 || (type == "variation" && _typeColumn != map.Find(ProductField.Title));
        return map.Format.IsVariant(row) || (belongsToAnother && VariantTypes.Contains(type)) ? title : null;
    }
}

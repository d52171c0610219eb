using Admin.Api.Fields;
using Admin.Api.Languages;
using Admin.Api.Spreadsheets;

namespace Admin.Api.Importing;

/// <param name="Row">Only the cells that the import uses, so that ignored columns need no memory.</param>
/// <param name="Error">Why the values of the row don't fit the columns.</param>
/// <param name="OtherSku">The SKU that an earlier import can have chosen, when the product had more or fewer variants.</param>
internal sealed record ProductRow(SheetRow Row, string? Error, string OtherSku = "");

/// <summary>All filled rows of a sheet except its header, before they are compared with the catalogue.</summary>
/// <param name="Columns">The columns that have a heading or a value.</param>
/// <param name="OtherLines">The variants and the rows that don't belong to the table.</param>
internal sealed record ProductTable(
    TableLocation Location,
    ColumnMap Map,
    IReadOnlyList<int> Columns,
    IReadOnlyList<ProductRow> Products,
    IReadOnlyList<ImportLine> OtherLines
)
{
    internal const int MaxProducts = 20_000;

    internal bool HasTitles => Map.Find(ProductField.Title) is not null;

    /// <summary>Reads a sheet. Without a column of titles or SKUs, the table has only its columns.</summary>
    /// <param name="headerRow">The row with the names of the columns; 0 if there is none, null to find it.</param>
    /// <param name="chosen">The column of each field; null to recognize them by their names.</param>
    /// <exception cref="SpreadsheetException">The sheet is empty, damaged or above a limit.</exception>
    internal static ProductTable Read(Sheet? sheet, int? headerRow = null, IReadOnlyDictionary<ProductField, int>? chosen = null)
    {
        var location = sheet is null ? null : TableLocation.Find(sheet, headerRow);
        if (location is not { FirstRows.Count: > 1 })
            throw new SpreadsheetException(T("There is nothing to import: the first line names the columns, the others are products."));

        var map = new ColumnMap(location.Header, chosen);
        var columns = location
            .FirstRows.Where(row => row.Number >= map.Header.Number)
            .SelectMany(row => row.Cells)
            .Select(cell => cell.Column)
            .ToHashSet();
        var classifier = new RowClassifier(map);
        var variants = new Variants(map);
        List<ProductRow> products = [];
        List<ImportLine> others = [];
        var rows = map.Find(ProductField.Title) is null && map.Find(ProductField.Sku) is null ? [] : location.Sheet.Rows;
        foreach (var row in rows.Where(row => row.Number != map.Header.Number))
        {
            if (classifier.Classify(row) is { } line)
            {
                if (line.Outcome == RowOutcome.Variant)
                    variants.Add(row);
                others.Add(line);
                continue;
            }

            if (products.Count == MaxProducts)
                throw new SpreadsheetException(T("There are more than {0} products. Import them in parts.", Numbers.Format(MaxProducts)));

            columns.UnionWith(row.Cells.Select(cell => cell.Column));
            var used = Array.FindAll(
                row.Cells,
                cell => map.IsUsed(cell.Column) || cell.Column == map.IdColumn || cell.Column == map.HandleColumn
            );
            products.Add(new ProductRow(row with { Cells = used }, CheckValueCount(row, map)));
        }

        return new ProductTable(location, map, [.. columns.Order()], variants.Complete(products), others);
    }

    /// <summary>In a text file, a missing or an unquoted separator moves values to the wrong columns.</summary>
    private static string? CheckValueCount(SheetRow row, ColumnMap map)
    {
        if (row.ValueCount is not { } count || map.Header.ValueCount is not { } expected || count == expected)
            return null;

        var named = map.Header.Cells[^1].Column + 1;
        var filled = row.Cells[^1].Column + 1;
        var isWrong = filled > named || (map.IsExact && count < named);
        return isWrong ? T("There are {0} values for {1} columns.", filled > named ? filled : count, named) : null;
    }
}

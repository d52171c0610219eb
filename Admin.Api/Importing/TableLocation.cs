using Admin.Api.Fields;
using Admin.Api.Spreadsheets;

namespace Admin.Api.Importing;

/// <summary>Where the products are in a file. People put summaries on other sheets, and headings and notes above the table.</summary>
/// <param name="FirstRows">The rows that can be the header.</param>
internal sealed record TableLocation(Sheet Sheet, SheetRow Header, IReadOnlyList<SheetRow> FirstRows)
{
    private const int SearchedRows = 50;

    private static readonly SheetRow NoHeader = new(0, []);

    /// <summary>Returns the index of the first sheet with the best header.</summary>
    internal static int FindSheet(IReadOnlyList<Sheet> sheets) =>
        sheets.Count < 2 ? 0 : sheets.Index().MaxBy(sheet => Rate(sheet.Item)).Index;

    internal static TableLocation Find(Sheet sheet, int? headerRow = null)
    {
        var rows = sheet.Rows.Take(SearchedRows).ToList();
        var header = headerRow is null ? FindHeader(rows) : rows.Find(row => row.Number == headerRow);
        return new TableLocation(sheet, header ?? NoHeader, rows);
    }

    private static (bool HasRows, int Fields) Rate(Sheet sheet)
    {
        try
        {
            var table = Find(sheet);
            return (table.FirstRows.Any(row => row.Number > table.Header.Number), CountFields(table.Header));
        }
        catch (SpreadsheetException)
        {
            // Another sheet with products must remain usable. If there is none, this sheet wins and its error appears.
            return (true, 0);
        }
    }

    private static SheetRow? FindHeader(List<SheetRow> rows) =>
        rows.Where(row => CountFields(row) > 0).MaxBy(row => (CountFields(row), !IsLabelWithValue(row), row.Cells.Length))
        ?? rows.Find(row => row.Cells.Length > 1 && !IsLabelWithValue(row))
        ?? rows.FirstOrDefault();

    private static bool IsLabelWithValue(SheetRow row) => row.Cells[0].Text.TrimEnd().EndsWith(':');

    /// <summary>Counts the fields that a row names; 0 if the title isn't among them.</summary>
    private static int CountFields(SheetRow row)
    {
        var fields = ProductField.All.Where(field => ColumnMap.FindColumns(row, field.Headings).Length > 0).ToList();
        return fields.Contains(ProductField.Title) ? fields.Count : 0;
    }
}

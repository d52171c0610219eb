using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;

namespace Admin.Importing.Columns;

/// <summary>Where the products are in a file. People put summaries on other sheets, and headings and notes above the table.</summary>
/// <param name="FirstRows">The rows that can be the header.</param>
public sealed record TableLocation(Sheet Sheet, SheetRow Header, IReadOnlyList<SheetRow> FirstRows)
{
    private const int SearchedRows = 50;

    private static readonly Vocabulary Handle = new("handle, URL handle, handle ID");
    private static readonly SheetRow NoHeader = new(0, []);

    /// <summary>The first rows below the header. They help to recognize the format and the columns.</summary>
    public IReadOnlyList<SheetRow> Samples { get; } = [.. FirstRows.Where(row => row.Number > Header.Number)];

    public IReadOnlyList<string> Headings { get; } = [.. Header.Cells.Select(cell => cell.Text.Trim())];

    /// <summary>Returns the index of the first sheet with the best header.</summary>
    public static int FindSheet(IReadOnlyList<Sheet> sheets) =>
        sheets.Count < 2 ? 0 : sheets.Index().MaxBy(sheet => Rate(sheet.Item)).Index;

    public static TableLocation Find(Sheet sheet, int? headerRow = null)
    {
        var rows = sheet.Rows.Take(SearchedRows).ToList();
        var header = headerRow is null ? FindHeader(rows) : rows.Find(row => row.Number == headerRow);
        return new TableLocation(sheet, header ?? NoHeader, rows);
    }

    /// <summary>Returns the columns with these headings, the best one first.</summary>
    public int[] FindColumns(Vocabulary headings) => FindColumns(Header, headings);

    public int? FindColumn(Vocabulary headings) => FindColumns(headings) is [var best, ..] ? best : null;

    /// <summary>Returns the filled cells of a column in the <see cref="Samples"/>.</summary>
    public IEnumerable<string> GetSamples(int? column) =>
        Samples.Select(row => row[column]).Where(cell => !cell.IsEmpty).Select(cell => cell.Text.Trim());

    public string GetHeading(int column) => Header[column].IsEmpty ? T("Column {0}", column + 1) : Excerpt.From(Header[column].Text.Trim());

    /// <summary>A remark, as in "Title (required)", makes a heading worse.</summary>
    private static int[] FindColumns(SheetRow header, Vocabulary headings) =>
        [
            .. from cell in header.Cells
            let remark = cell.Text.AsSpan().IndexOfAny('(', '[')
            let rank = headings.FindRank(cell.Text) ?? (remark > 0 ? headings.FindRank(cell.Text[..remark]) : null)
            where rank is not null
            orderby remark >= 0, rank
            select cell.Column,
        ];

    private static (bool HasRows, int Fields) Rate(Sheet sheet)
    {
        try
        {
            var table = Find(sheet);
            return (table.Samples.Count > 0, CountFields(table.Header));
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

    /// <summary>Counts the fields that a row names; 0 unless it names the title, or a key and another field.</summary>
    private static int CountFields(SheetRow row)
    {
        var fields = ProductField.All.Where(field => FindColumns(row, field.Headings).Length > 0).ToList();
        var hasHandle = FindColumns(row, Handle).Length > 0;
        var count = fields.Count + (hasHandle ? 1 : 0);
        var hasKey = hasHandle || fields.Contains(ProductField.Sku) || fields.Contains(ProductField.Id);
        return fields.Contains(ProductField.Title) || (hasKey && count > 1) ? count : 0;
    }
}

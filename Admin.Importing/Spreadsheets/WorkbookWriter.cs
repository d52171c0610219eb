using SpreadCheetah;
using SpreadCheetah.Styling;

namespace Admin.Importing.Spreadsheets;

/// <summary>Writes an Excel workbook with one sheet. Values are strings, Booleans, days or numbers; a string never becomes a formula.</summary>
public static class WorkbookWriter
{
    /// <summary>Some readers need the address of each cell.</summary>
    private static readonly SpreadCheetahOptions Options = new()
    {
        WriteCellReferenceAttributes = true,
        DefaultDateTimeFormat = NumberFormat.Custom("yyyy-mm-dd"),
    };

    /// <summary>Writes the rows as they arrive. All writes are asynchronous, so the stream can be the body of a response.</summary>
    public static async Task WriteAsync(Stream file, string sheet, IAsyncEnumerable<object[]> rows, CancellationToken cancellationToken)
    {
        await using var workbook = await SpreadCheetah.Spreadsheet.CreateNewAsync(file, Options, cancellationToken);
        await workbook.StartWorksheetAsync(sheet, token: cancellationToken);
        await foreach (var row in rows.WithCancellation(cancellationToken))
            await workbook.AddRowAsync(Array.ConvertAll(row, ToCell), cancellationToken);
        await workbook.FinishAsync(cancellationToken);
    }

    private static DataCell ToCell(object value) =>
        value switch
        {
            string text => new DataCell(WorkbookText.Escape(text)),
            DateOnly day => new DataCell(day.ToDateTime(TimeOnly.MinValue)),
            bool isTrue => new DataCell(isTrue),
            _ => new DataCell(Convert.ToDecimal(value, CultureInfo.InvariantCulture)),
        };
}

using System.Collections;

namespace Admin.Importing.Spreadsheets;

/// <summary>
/// Remembers the rows of a small sheet, and the refusal of any sheet. The import reads a sheet several times, and a few products can stand
/// among a million empty rows.
/// </summary>
internal sealed class RowCache(IEnumerable<SheetRow> source) : IEnumerable<SheetRow>
{
    /// <summary>Each sheet of a workbook can use this much.</summary>
    private const int MaxBytes = 100_000;

    private const int BytesPerCell = 100;

    private List<SheetRow>? _rows;
    private SpreadsheetException? _refusal;
    private int _rowsBeforeRefusal;

    public IEnumerator<SheetRow> GetEnumerator() => _rows?.GetEnumerator() ?? Read();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private IEnumerator<SheetRow> Read()
    {
        List<SheetRow> kept = [];
        var bytes = 0L;
        using var rows = source.GetEnumerator();
        for (var count = 0; MoveNext(rows, count); count++)
        {
            if (bytes <= MaxBytes)
            {
                bytes += rows.Current.Cells.Sum(cell => BytesPerCell + (long)(cell.Text.Length + (cell.Link?.Length ?? 0)) * sizeof(char));
                kept.Add(rows.Current);
            }

            yield return rows.Current;
        }

        if (bytes <= MaxBytes)
            _rows = kept;
    }

    private bool MoveNext(IEnumerator<SheetRow> rows, int count)
    {
        if (_refusal is not null && count == _rowsBeforeRefusal)
            throw _refusal;

        try
        {
            return rows.MoveNext();
        }
        catch (SpreadsheetException refusal)
        {
            _refusal = refusal;
            _rowsBeforeRefusal = count;
            throw;
        }
    }
}

using Admin.Languages;

namespace Admin.Importing.Spreadsheets;

/// <summary>Bounds the time and the memory for reading a file. A file above a limit is refused, never cut.</summary>
public static class SheetLimits
{
    public const int Megabyte = 1024 * 1024;
    public const int MaxFileBytes = 25 * Megabyte;
    public const int MaxUnpackedBytes = 200 * Megabyte;
    public const int MaxCharacters = 50_000_000;
    public const int MaxCellCharacters = 10_000_000;
    public const int MaxCells = 3_000_000;
    public const int MaxColumns = 500;
    public const int MaxRows = 250_000;

    /// <summary>The width of a sheet in Excel, including empty columns.</summary>
    public const int SheetWidth = 16_384;

    public static void CheckFileSize(long bytes)
    {
        if (bytes > MaxFileBytes)
            throw new SpreadsheetException(T("The file is larger than {0} MB. Import it in parts.", MaxFileBytes / Megabyte));
    }

    public static void CheckCharacters(long count)
    {
        if (count > MaxCharacters)
            throw new SpreadsheetException(T("The file has more than {0} characters. Import it in parts.", Numbers.Format(MaxCharacters)));
    }

    public static void CheckCellLength(int characters)
    {
        if (characters > MaxCellCharacters)
            throw new SpreadsheetException(T("A cell has more than {0} characters. Shorten it.", Numbers.Format(MaxCellCharacters)));
    }

    public static void CheckCells(int count)
    {
        if (count > MaxCells)
            throw new SpreadsheetException(T("There are more than {0} filled cells. Import them in parts.", Numbers.Format(MaxCells)));
    }

    public static void CheckColumns(int count, int limit = MaxColumns)
    {
        if (count > limit)
            throw new SpreadsheetException(T("There are more than {0} columns. Delete those that you don’t need.", MaxColumns));
    }

    /// <summary>Returns the rows, and throws as soon as they exceed a limit.</summary>
    public static IEnumerable<SheetRow> Enforce(IEnumerable<SheetRow> rows, CancellationToken cancellationToken)
    {
        HashSet<int> columns = [];
        var characters = 0L;
        var cells = 0;
        var count = 0;
        foreach (var row in rows)
        {
            cancellationToken.ThrowIfCancellationRequested();
            foreach (var cell in row.Cells)
            {
                columns.Add(cell.Column);
                characters += cell.Text.Length + (cell.Link?.Length ?? 0);
            }

            CheckColumns(columns.Count);
            CheckCharacters(characters);
            cells += row.Cells.Length;
            CheckCells(cells);
            if (++count > MaxRows)
                throw new SpreadsheetException(T("There are more than {0} rows. Import them in parts.", Numbers.Format(MaxRows)));

            yield return row;
        }
    }
}

/// <summary>A file can't be used. The message tells the user what to do.</summary>
public sealed class SpreadsheetException(string message, Exception? cause = null) : Exception(message, cause);

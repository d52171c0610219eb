namespace Admin.Importing.Spreadsheets;

/// <summary>Repeats the value of a merged cell in each of its rows, as a reader of the sheet sees it. The file has it only in the first.</summary>
/// <param name="ranges">The result of <see cref="Read"/>.</param>
internal sealed class MergedCells(ILookup<int, MergedCells.Range> ranges)
{
    private const int ScannedBytes = 16 * 1024;

    private readonly Dictionary<int, (Cell Cell, int LastRow)> _currentByColumn = [];

    private static ReadOnlySpan<byte> Tag => "mergeCell"u8;

    /// <summary>Returns the ranges with several rows, by their first row. The file lists them after all rows, so they need a pass of their own.</summary>
    internal static ILookup<int, Range> Read(ArchivePart part)
    {
        List<Range> found = [];
        using var reader = HasTag(part) ? part.Open() : null;
        while (reader?.MoveTo("mergeCell") == true)
        {
            if (
                reader["ref"]?.Split(':') is [var first, var last]
                && CellAddress.FindRow(first) is { } top
                && CellAddress.FindRow(last) > top
            )
            {
                found.Add(new Range(CellAddress.GetColumn(first), top, CellAddress.FindRow(last)!.Value));
                WorkbookLimits.Check(found.Count, WorkbookLimits.MaxLinks);
            }
        }

        return found.ToLookup(range => range.FirstRow);
    }

    /// <summary>Adds the repeated cells to those of a row. Call it in the order of the rows.</summary>
    internal void Complete(int row, List<Cell> cells)
    {
        foreach (var (column, (cell, lastRow)) in _currentByColumn)
        {
            if (row > lastRow)
                _currentByColumn.Remove(column);
            else if (!cells.Exists(own => own.Column == column))
                cells.Insert(cells.Count(own => own.Column < column), cell);
        }

        foreach (var range in ranges.Count == 0 ? [] : ranges[row])
        {
            if (cells.Find(own => own.Column == range.Column) is { } cell)
                _currentByColumn[range.Column] = (cell with { IsRepeated = true }, range.LastRow);
        }
    }

    /// <summary>Few sheets have merged cells, and searching the bytes is ten times faster than parsing them.</summary>
    private static bool HasTag(ArchivePart part)
    {
        using var stream = part.Entry!.Open();
        Span<byte> buffer = stackalloc byte[ScannedBytes];
        while (stream.ReadAtLeast(buffer[Tag.Length..], ScannedBytes - Tag.Length, throwOnEndOfStream: false) is > 0 and var length)
        {
            if (buffer[..(Tag.Length + length)].IndexOf(Tag) >= 0)
                return true;

            // The tag can lie across two reads.
            buffer[^Tag.Length..].CopyTo(buffer);
        }

        return false;
    }

    internal sealed record Range(int Column, int FirstRow, int LastRow);
}

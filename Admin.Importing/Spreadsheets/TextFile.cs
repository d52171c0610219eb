using System.Text.RegularExpressions;
using CsvHelper;

namespace Admin.Importing.Spreadsheets;

/// <summary>Values that are separated by commas, semicolons, tabs or bars. A line such as <c>sep=;</c> can name the separator.</summary>
public sealed partial class TextFile : Spreadsheet
{
    private readonly ReadOnlyMemory<byte> _utf8;

    public TextFile(DecodedText text, CancellationToken cancellationToken)
    {
        Decoded = text;
        // Old programs end a file with Ctrl+Z, or fill its last block with zeros.
        _utf8 = text.Bytes.TrimEnd("\0\u001A"u8);
        if (_utf8.Span.IndexOf((byte)0) is >= 0 and var position)
        {
            var line = text.GetLine(position);
            throw line == 1 || !text.IsReliable
                ? UnknownFormat()
                : new SpreadsheetException(T("Line {0} contains a NUL character. Remove it, or save the file as CSV UTF-8.", line));
        }

        // An import reads the rows several times, and detecting the separator takes long if the first lines are long.
        var separator = DetectSeparator(_utf8);
        CheckWidth(_utf8.Span, separator);
        var rows = ReadRows(_utf8, separator);
        Sheets = [new Sheet(null, new RowCache(SheetLimits.Enforce(rows, cancellationToken)))];
    }

    public string Text => Encoding.UTF8.GetString(_utf8.Span);

    public DecodedText Decoded { get; }

    public override IReadOnlyList<Sheet> Sheets { get; }

    /// <summary>Returns the rows that have values.</summary>
    public static IEnumerable<SheetRow> ReadRows(ReadOnlyMemory<byte> utf8, char? separator = null)
    {
        var options = new CsvReaderOptions
        {
            HasHeader = false,
            Separator = separator,
            TrackLineNumbers = true,
            OnMalformedRecord = Refuse,
        };
        using var reader = CsvReader.Create(utf8, options);
        List<Cell> cells = [];
        while (reader.Read())
        {
            SheetLimits.CheckColumns(reader.FieldCount, SheetLimits.SheetWidth);
            ReadCells(reader, cells);
            if (cells.Count > 0 && !(reader.FieldCount == 1 && IsSeparatorLine(cells[0].Text)))
                yield return new SheetRow((int)reader.LineNumber, [.. cells], reader.FieldCount);
        }
    }

    /// <summary>Returns null if the first line names the separator. The reader skips this line only if it isn't given one.</summary>
    private static char? DetectSeparator(ReadOnlyMemory<byte> utf8)
    {
        if (utf8.Length < 4 || Ascii.EqualsIgnoreCase(utf8.Span[..4], "sep="u8))
            return null;

        using var reader = CsvReader.Create(utf8, new CsvReaderOptions { HasHeader = false });
        return reader.Separator;
    }

    /// <summary>Refuses a row that is wider than a sheet before the reader has stored the positions of all its values.</summary>
    /// <param name="detected">Null if the first line names the separator.</param>
    private static void CheckWidth(ReadOnlySpan<byte> text, char? detected)
    {
        if (text.Length < SheetLimits.SheetWidth)
            return;

        var separator = (byte?)detected ?? text["sep=".Length];
        for (var values = 1; ; )
        {
            // A doubled quotation mark looks like the end of a quoted part and the start of the next one.
            while (text is [(byte)'"', .. var quoted] && quoted.IndexOf((byte)'"') is >= 0 and var closing)
                text = quoted[(closing + 1)..];

            var end = text.IndexOfAny(separator, (byte)'\r', (byte)'\n');
            if (end < 0 || text[0] == '"')
                return;

            values = text[end] == separator ? values + 1 : 1;
            SheetLimits.CheckColumns(values, SheetLimits.SheetWidth);
            text = text[(end + 1)..];
        }
    }

    private static void ReadCells(CsvReader reader, List<Cell> cells)
    {
        cells.Clear();
        for (var column = 0; column < reader.FieldCount; column++)
        {
            var value = reader.GetSpan(column);
            if (!value.ContainsAnyExcept((byte)' '))
                continue;

            if (value.Length > SheetLimits.MaxCellCharacters)
                SheetLimits.CheckCellLength(Encoding.UTF8.GetCharCount(value));

            var text = Encoding.UTF8.GetString(value);
            if (!string.IsNullOrWhiteSpace(text))
                cells.Add(new Cell(column, text) { IsError = text[0] == '#' && FailedFormula.IsMatch(text) });
        }
    }

    /// <summary>Finds a quoted <c>sep=;</c>, which the reader treats as a cell.</summary>
    private static bool IsSeparatorLine(string value) => value.Length == 5 && value.StartsWith("sep=", StringComparison.OrdinalIgnoreCase);

    // A quotation mark in an unquoted cell (24" print) is text.
    private static void Refuse(CsvMalformedRecord record)
    {
        if (record.Reason == CsvMalformedReason.UnterminatedQuote)
            throw new SpreadsheetException(T("Line {0}: a quotation mark has no counterpart.", record.LineNumber));

        if (record.Reason == CsvMalformedReason.TextAfterClosingQuote)
        {
            throw new SpreadsheetException(
                T("Line {0}: there is text between a closing quotation mark and the separator.", record.LineNumber)
            );
        }
    }

    /// <summary>
    /// What spreadsheet programs write for a formula that failed, in any language: capitals before ! or ?, as in #REF! and #ИМЯ?, two letters
    /// as in #N/A and #NV, or only number signs for a value that doesn't fit its column.
    /// </summary>
    [GeneratedRegex(@"^#([¡¿]?\p{Lu}[\p{Lu}/0.\ _]{1,20}[!?]|\p{Lu}/\p{Lu}|NV|YOK|#{3,})\z", RegexOptions.ExplicitCapture, 5000)]
    private static partial Regex FailedFormula { get; }
}

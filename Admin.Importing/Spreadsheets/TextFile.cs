using System.Text.Unicode;
using CsvHelper;

namespace Admin.Importing.Spreadsheets;

/// <summary>Values that are separated by commas, semicolons, tabs or bars. A line such as <c>sep=;</c> can name the separator.</summary>
public sealed class TextFile : Spreadsheet
{
    private static readonly UTF8Encoding StrictUtf8 = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    // Excel's plain "CSV" has this encoding in Western Europe and America.
    private static readonly Encoding Windows = CodePagesEncodingProvider.Instance.GetEncoding(
        1252,
        EncoderFallback.ExceptionFallback,
        DecoderFallback.ExceptionFallback
    )!;

    /// <summary>What spreadsheet programs write for a formula that failed.</summary>
    private static readonly HashSet<string> Errors =
    [
        .. "#N/A #REF! #VALUE! #NAME? #DIV/0! #NUM! #NULL! #SPILL! #CALC! #ERROR!".Split(' '),
        .. "#NV #BEZUG! #WERT! #N/D #¡REF! #¡VALOR! #¿NOMBRE? #VALEUR! #NOM?".Split(' '),
    ];

    /// <summary>The text stays UTF-8, because a string would be a copy of twice the size.</summary>
    private readonly ReadOnlyMemory<byte> _utf8;

    public TextFile(byte[] file, CancellationToken cancellationToken)
    {
        var marked = ByteOrderMark.Find(file);
        IsEncodingGuessed = marked is null && !Utf8.IsValid(file);
        _utf8 = ToUtf8(
            new ArraySegment<byte>(file).Slice(marked?.Preamble.Length ?? 0),
            marked ?? (IsEncodingGuessed ? Windows : StrictUtf8)
        );
        // Old programs end a file with Ctrl+Z, or fill its last block with zeros.
        _utf8 = _utf8.TrimEnd("\0\u001A"u8);
        if (_utf8.Span.IndexOf((byte)0) is >= 0 and var position)
        {
            var line = _utf8.Span[..position].Count((byte)'\n') + 1;
            throw line == 1 || IsEncodingGuessed
                ? UnknownFormat()
                : new SpreadsheetException(T("Line {0} contains a NUL character. Remove it, or save the file as CSV UTF-8.", line));
        }

        // An import reads the rows several times, and detecting the separator takes long if the first lines are long.
        var separator = DetectSeparator(_utf8);
        CheckWidth(_utf8.Span, separator);
        var rows = ReadRows(_utf8, separator);
        Sheets = [new Sheet(null, new RowCache(SheetLimits.Enforce(rows, cancellationToken)))];
    }

    public string Text => StrictUtf8.GetString(_utf8.Span);

    /// <summary>Whether the file isn't Unicode, so that the user should check the accents.</summary>
    public bool IsEncodingGuessed { get; }

    public override IReadOnlyList<Sheet> Sheets { get; }

    private static ReadOnlyMemory<byte> ToUtf8(ArraySegment<byte> file, Encoding encoding)
    {
        if (encoding is UTF8Encoding && Utf8.IsValid(file))
            return file.AsMemory();

        try
        {
            using var source = new MemoryStream(file.Array!, file.Offset, file.Count);
            using var converter = Encoding.CreateTranscodingStream(source, encoding, StrictUtf8);
            // An accented letter needs two bytes.
            using var utf8 = new MemoryStream(file.Count + file.Count / 8);
            converter.CopyTo(utf8);
            return utf8.GetBuffer().AsMemory(0, (int)utf8.Length);
        }
        catch (DecoderFallbackException)
        {
            throw UnknownFormat();
        }
    }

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
                SheetLimits.CheckCellLength(StrictUtf8.GetCharCount(value));

            var text = StrictUtf8.GetString(value);
            if (!string.IsNullOrWhiteSpace(text))
                cells.Add(new Cell(column, text) { IsError = text[0] == '#' && Errors.Contains(text) });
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
}

using System.Text.Unicode;
using CsvHelper;

namespace Admin.Api.Spreadsheets;

/// <summary>Values that are separated by commas, semicolons, tabs or bars. A line such as <c>sep=;</c> can name the separator.</summary>
internal sealed class TextFile : Spreadsheet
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

    internal TextFile(byte[] file, CancellationToken cancellationToken)
    {
        var marked = ByteOrderMark.Find(file);
        IsEncodingGuessed = marked is null && !Utf8.IsValid(file);
        _utf8 = ToUtf8(file.AsMemory(marked?.Preamble.Length ?? 0), marked ?? (IsEncodingGuessed ? Windows : StrictUtf8));
        // Old programs end a file with Ctrl+Z, or fill its last block with zeros.
        _utf8 = _utf8.TrimEnd("\0\u001A"u8);
        if (_utf8.Span.IndexOf((byte)0) is >= 0 and var position)
        {
            var line = _utf8.Span[..position].Count((byte)'\n') + 1;
            throw line == 1 || IsEncodingGuessed
                ? UnknownFormat()
                : new SpreadsheetException(T("Line {0} contains a NUL character. Remove it, or save the file as CSV UTF-8.", line));
        }

        Sheets = [new Sheet(null, SheetLimits.Enforce(ReadRows(_utf8), cancellationToken))];
    }

    internal string Text => StrictUtf8.GetString(_utf8.Span);

    /// <summary>Whether the file isn't Unicode, so that the user should check the accents.</summary>
    internal bool IsEncodingGuessed { get; }

    internal override IReadOnlyList<Sheet> Sheets { get; }

    private static ReadOnlyMemory<byte> ToUtf8(ReadOnlyMemory<byte> file, Encoding encoding)
    {
        try
        {
            return encoding is UTF8Encoding && Utf8.IsValid(file.Span) ? file : StrictUtf8.GetBytes(encoding.GetString(file.Span));
        }
        catch (DecoderFallbackException)
        {
            throw UnknownFormat();
        }
    }

    internal static IEnumerable<SheetRow> ReadRows(ReadOnlyMemory<byte> utf8)
    {
        var options = new CsvReaderOptions
        {
            HasHeader = false,
            TrackLineNumbers = true,
            OnMalformedRecord = Refuse,
        };
        using var reader = CsvReader.Create(utf8, options);
        while (reader.Read())
        {
            SheetLimits.CheckColumns(reader.Current.FieldCount, SheetLimits.SheetWidth);
            var values = reader.Current.ToArray();
            if (!IsSeparatorLine(values))
                yield return new SheetRow((int)reader.LineNumber, ToCells(values), values.Length);
        }
    }

    private static Cell[] ToCells(string[] values) =>
        [
            .. values
                .Index()
                .Where(value => !string.IsNullOrWhiteSpace(value.Item))
                .Select(value => new Cell(value.Index, value.Item) { IsError = Errors.Contains(value.Item) }),
        ];

    /// <summary>Finds a quoted <c>sep=;</c>, which the reader treats as a cell.</summary>
    private static bool IsSeparatorLine(string[] values) =>
        values is [{ Length: 5 } value] && value.StartsWith("sep=", StringComparison.OrdinalIgnoreCase);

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

using System.Text.RegularExpressions;
using CsvHelper;

namespace Admin.Importing.Spreadsheets;

/// <summary>
/// Writes comma-separated values (RFC 4180) for spreadsheet programs. It writes an apostrophe before a formula, so that the programs
/// don't run it, and <see cref="Unescape"/> removes it. A formula can also follow a separator within a cell, because some languages use
/// other separators.
/// </summary>
public static partial class Csv
{
    // The first characters of formulas. East Asian programs also accept the full-width ones.
    private const string FormulaSigns = "=+@\uFF1D\uFF0B\uFF0D\uFF20-";

    // Programs ignore quotation marks after a separator.
    private const string Separator = "((?>[,;|\t\r\n]\"*))";

    /// <summary>Creates a writer. The byte order mark tells spreadsheet programs that the file is UTF-8.</summary>
    /// <param name="stream">The stream, which stays open.</param>
    /// <param name="ragged">Whether rows can have more values than the first one.</param>
    public static CsvWriter CreateWriter(Stream stream, bool ragged = false) =>
        CsvWriter.Create(stream, new CsvWriterOptions { WriteByteOrderMark = true, ValidateFieldCount = !ragged }, leaveOpen: true);

    public static async Task WriteAsync(Stream file, string[] columns, IAsyncEnumerable<string[]> rows, CancellationToken cancellationToken)
    {
        await using var writer = CreateWriter(file);
        await writer.WriteRowAsync(columns, cancellationToken);
        await foreach (var row in rows.WithCancellation(cancellationToken))
            await writer.WriteRowAsync(row, cancellationToken);
    }

    public static async Task WriteRowAsync(this CsvWriter writer, IEnumerable<string> cells, CancellationToken cancellationToken)
    {
        foreach (var cell in cells)
            writer.WriteField(Escape(cell));
        await writer.EndRecordAsync(cancellationToken);
    }

    private static string Escape(string cell) => PlainFormula.Replace(PlainStart.Replace(cell, "'"), "$1'");

    /// <summary>Returns the original text of a cell from <see cref="WriteRowAsync"/>. Don't use it for files of other programs.</summary>
    public static string Unescape(string cell) => EscapedFormula.Replace(EscapedStart.Replace(cell, ""), "$1");

    // Two apostrophes at the start get a third one. Otherwise reading would remove one of them.
    [GeneratedRegex($"^(?=''|'*[\t\r\n{FormulaSigns}])", RegexOptions.None, matchTimeoutMilliseconds: 5000)]
    private static partial Regex PlainStart { get; }

    [GeneratedRegex($"^'(?='|[\t\r\n{FormulaSigns}])", RegexOptions.None, matchTimeoutMilliseconds: 5000)]
    private static partial Regex EscapedStart { get; }

    [GeneratedRegex($"{Separator}(?='*[{FormulaSigns}])", RegexOptions.None, matchTimeoutMilliseconds: 5000)]
    private static partial Regex PlainFormula { get; }

    [GeneratedRegex($"{Separator}'(?='*[{FormulaSigns}])", RegexOptions.None, matchTimeoutMilliseconds: 5000)]
    private static partial Regex EscapedFormula { get; }
}

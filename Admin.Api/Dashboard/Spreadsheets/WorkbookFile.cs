using System.IO.Compression;
using DocumentFormat.OpenXml.Packaging;
using Excel = DocumentFormat.OpenXml.Spreadsheet;

namespace Admin.Api.Dashboard.Spreadsheets;

/// <summary>An Excel workbook (.xlsx).</summary>
internal sealed class WorkbookFile : Spreadsheet
{
    /// <summary>Limits the list of sheets and the styles, which are loaded as a whole.</summary>
    private const int MaxLoadedCharacters = 20_000_000;

    private readonly SpreadsheetDocument _document;
    private readonly SharedStrings _strings;

    private WorkbookFile(SpreadsheetDocument document, CancellationToken cancellationToken)
    {
        _document = document;
        var book = document.WorkbookPart ?? throw UnknownFormat();
        _strings = new SharedStrings(book.SharedStringTablePart, cancellationToken);
        var reader = new WorksheetReader(_strings, new CellFormats(book), cancellationToken);
        List<Sheet> sheets = [];
        foreach (var sheet in book.Workbook?.Sheets?.Elements<Excel.Sheet>() ?? [])
        {
            var isVisible = sheet.State?.InnerText is not ("hidden" or "veryHidden");
            if (isVisible && book.GetPartById(sheet.Id!) is WorksheetPart part)
                sheets.Add(new Sheet(sheet.Name?.Value ?? "", SheetLimits.Enforce(ReportDamage(reader.Read(part)), cancellationToken)));
        }

        Sheets = sheets;
    }

    internal override IReadOnlyList<Sheet> Sheets { get; }

    internal static WorkbookFile From(byte[] file, CancellationToken cancellationToken) =>
        ReportDamage(() =>
        {
            CheckArchive(file);
            var settings = new OpenSettings { MaxCharactersInPart = MaxLoadedCharacters };
            return new WorkbookFile(
                SpreadsheetDocument.Open(new MemoryStream(file, writable: false), isEditable: false, settings),
                cancellationToken
            );
        });

    public override void Dispose()
    {
        _strings.Dispose();
        _document.Dispose();
        base.Dispose();
    }

    private static void CheckArchive(byte[] file)
    {
        using var archive = new ZipArchive(new MemoryStream(file));
        // Files of Numbers, LibreOffice and Word are ZIP archives too.
        if (
            !archive.Entries.Any(entry =>
                entry.Name.Contains("workbook", StringComparison.OrdinalIgnoreCase)
                && entry.Name.EndsWith(".xml", StringComparison.OrdinalIgnoreCase)
            )
        )
        {
            throw UnknownFormat();
        }

        if (archive.Entries.Sum(entry => entry.Length) > SheetLimits.MaxUnpackedBytes)
        {
            throw new SpreadsheetException(
                T(
                    "Unpacked, this Excel file is larger than {0} MB. Import it in parts.",
                    SheetLimits.MaxUnpackedBytes / SheetLimits.Megabyte
                )
            );
        }
    }

    private static IEnumerable<SheetRow> ReportDamage(IEnumerable<SheetRow> rows)
    {
        using var enumerator = rows.GetEnumerator();
        while (ReportDamage(enumerator.MoveNext))
            yield return enumerator.Current;
    }

    private static TResult ReportDamage<TResult>(Func<TResult> read)
    {
        try
        {
            return read();
        }
        catch (Exception exception) when (exception is not (SpreadsheetException or OperationCanceledException or OutOfMemoryException))
        {
            // The libraries throw many kinds of exceptions for damaged files.
            throw new SpreadsheetException(
                T("This Excel file is damaged. Open it in Excel, save it again and choose the new file."),
                exception
            );
        }
    }
}

using System.IO.Compression;

namespace Admin.Importing.Spreadsheets;

/// <summary>An Excel workbook (.xlsx).</summary>
public sealed class WorkbookFile : Spreadsheet
{
    private readonly ZipArchive _archive;
    private readonly SharedStrings _strings;

    private WorkbookFile(byte[] file, CancellationToken cancellationToken)
    {
        // The archive would load its whole directory before its entries can be counted.
        WorkbookLimits.Check(file.AsSpan().Count(DirectoryEntry), WorkbookLimits.MaxArchiveEntries);
        _archive = new ZipArchive(new MemoryStream(file));
        CheckSize(_archive);
        var book = FindWorkbook(ArchivePart.GetRoot(_archive, cancellationToken));
        _strings = new SharedStrings(book.FindRelated("sharedStrings") ?? book.Find("sharedStrings.xml"));
        var formats = new CellFormats(book.FindRelated("styles"), CountsFrom1904(book));
        Sheets = [.. ReadVisibleSheets(book).DistinctBy(sheet => sheet.Part.Entry).Select(sheet => CreateSheet(sheet.Name, sheet.Part))];

        Sheet CreateSheet(string name, ArchivePart part)
        {
            var rows = ReportDamage(new WorksheetReader(part, _strings, formats).Read());
            return new Sheet(name, new RowCache(SheetLimits.Enforce(rows, cancellationToken)));
        }
    }

    public override IReadOnlyList<Sheet> Sheets { get; }

    private static ReadOnlySpan<byte> DirectoryEntry => "PK\u0001\u0002"u8;

    public static WorkbookFile From(byte[] file, CancellationToken cancellationToken) =>
        ReportDamage(() => new WorkbookFile(file, cancellationToken));

    public override void Dispose()
    {
        _strings.Dispose();
        _archive.Dispose();
        base.Dispose();
    }

    /// <summary>Files of Numbers, LibreOffice and Word, and binary workbooks, are ZIP archives too.</summary>
    private static ArchivePart FindWorkbook(ArchivePart root)
    {
        var book = root.FindRelated("officeDocument") ?? root.Find("xl/workbook.xml");
        return book?.FindRelated("worksheet") is not null && book.Find("workbook.bin") is null ? book : throw UnknownFormat();
    }

    private static bool CountsFrom1904(ArchivePart book)
    {
        using var reader = book.Open();
        return reader.MoveTo("workbookPr") && reader["date1904"] is "1" or "true";
    }

    private static IEnumerable<(string Name, ArchivePart Part)> ReadVisibleSheets(ArchivePart book)
    {
        var paths = book.GetRelationships("worksheet").ToDictionary(sheet => sheet.Id, sheet => sheet.Target);
        WorkbookLimits.Check(paths.Count, WorkbookLimits.MaxSheets);
        using var reader = book.Open();
        while (reader.MoveTo("sheet"))
        {
            if (reader["state"] is not ("hidden" or "veryHidden") && paths.Remove(reader.RelationshipId ?? "", out var path))
                yield return (Excerpt.From(reader["name"] ?? ""), book.Find(path) ?? throw new InvalidDataException($"{path} is missing."));
        }
    }

    private static void CheckSize(ZipArchive archive)
    {
        // An entry without compression is read to its packed length, whatever length it declares.
        if (archive.Entries.Sum(entry => Math.Max(entry.Length, entry.CompressedLength)) > SheetLimits.MaxUnpackedBytes)
        {
            throw new SpreadsheetException(
                T(
                    "Unpacked, this Excel file is larger than {0} MB. Copy only the filled rows into a new workbook, or import it in parts.",
                    SheetLimits.MaxUnpackedBytes / SheetLimits.Megabyte
                )
            );
        }
    }

    private static IEnumerable<SheetRow> ReportDamage(IEnumerable<SheetRow> rows)
    {
        using var enumerator = rows.GetEnumerator();
        var moveNext = enumerator.MoveNext;
        while (ReportDamage(moveNext))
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
            // Damage in the archive, its XML or its numbers causes many kinds of exceptions.
            throw new SpreadsheetException(
                T("This Excel file is damaged. Open it in Excel, save it again and choose the new file."),
                exception
            );
        }
    }
}

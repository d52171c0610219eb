namespace Admin.Importing.Spreadsheets;

/// <summary>A workbook or a text file, as sheets of cells. Opening and reading throw <see cref="SpreadsheetException"/>.</summary>
public abstract class Spreadsheet : IDisposable
{
    /// <summary>The signature of Excel 97 to 2003, which encrypted workbooks have too.</summary>
    private static ReadOnlySpan<byte> OldWorkbook => [0xD0, 0xCF, 0x11, 0xE0];

    /// <summary>The visible sheets.</summary>
    public abstract IReadOnlyList<Sheet> Sheets { get; }

    /// <param name="encoding">That of a text file; null to detect it.</param>
    /// <param name="cancellationToken">Also stops the reading of rows.</param>
    public static Spreadsheet Open(byte[] file, Encoding? encoding, CancellationToken cancellationToken)
    {
        SheetLimits.CheckFileSize(file.Length);
        if (file.AsSpan().StartsWith(OldWorkbook))
            throw new SpreadsheetException(T("This is an old or protected Excel file. In Excel, choose Save as → Excel Workbook (.xlsx)."));

        return file.AsSpan().StartsWith("PK\u0003\u0004"u8)
            ? WorkbookFile.From(file, cancellationToken)
            : new TextFile(new DecodedText(file, encoding), cancellationToken);
    }

    public virtual void Dispose() => GC.SuppressFinalize(this);

    protected static SpreadsheetException UnknownFormat() =>
        new(T("This file is not a spreadsheet. Choose an Excel workbook (.xlsx), or save it as CSV UTF-8."));
}

using System.IO.Compression;
using System.Xml;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using Excel = DocumentFormat.OpenXml.Spreadsheet;

namespace Admin.Importing.Spreadsheets;

/// <summary>Writes an Excel workbook with one sheet. Values are strings, Booleans or numbers; a string never becomes a formula.</summary>
public static class WorkbookWriter
{
    private const string Namespace = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";

    /// <summary>Copies an empty workbook and compresses the rows as they arrive. The SDK would keep all their XML in memory.</summary>
    public static async Task WriteAsync(Stream file, string sheet, IAsyncEnumerable<object[]> rows, CancellationToken cancellationToken)
    {
        using var empty = new MemoryStream();
        var sheetPath = WriteEmptyWorkbook(empty, sheet);
        await using var template = new ZipArchive(empty);
        await using var archive = new ZipArchive(file, ZipArchiveMode.Create, leaveOpen: true);
        foreach (var entry in template.Entries)
        {
            await using var source = await entry.OpenAsync(cancellationToken);
            await using var target = await archive.CreateEntry(entry.FullName).OpenAsync(cancellationToken);
            await (
                entry.FullName == sheetPath
                    ? WriteSheetAsync(target, rows, cancellationToken)
                    : source.CopyToAsync(target, cancellationToken)
            );
        }
    }

    /// <summary>Returns the path of the sheet in the archive.</summary>
    private static string WriteEmptyWorkbook(Stream file, string name)
    {
        using var document = SpreadsheetDocument.Create(file, SpreadsheetDocumentType.Workbook);
        var book = document.AddWorkbookPart();
        var sheet = book.AddNewPart<WorksheetPart>();
        book.Workbook = new Excel.Workbook(
            new Excel.Sheets(
                new Excel.Sheet
                {
                    Name = name,
                    SheetId = 1,
                    Id = book.GetIdOfPart(sheet),
                }
            )
        );
        // Some readers require styles.
        book.AddNewPart<WorkbookStylesPart>().Stylesheet = new Excel.Stylesheet(
            new Excel.Fonts(new Excel.Font(new Excel.FontSize { Val = 11 }, new Excel.FontName { Val = "Calibri" })),
            new Excel.Fills(new Excel.Fill(new Excel.PatternFill())),
            new Excel.Borders(new Excel.Border()),
            new Excel.CellFormats(new Excel.CellFormat { NumberFormatId = 0 })
        );
        return sheet.Uri.OriginalString.TrimStart('/');
    }

    private static async Task WriteSheetAsync(Stream part, IAsyncEnumerable<object[]> rows, CancellationToken cancellationToken)
    {
        using var xml = StartSheet(part);
        var number = 0;
        await foreach (var row in rows.WithCancellation(cancellationToken))
            WriteRow(xml, ++number, row);
    }

    /// <summary>Returns a writer for the rows. Disposing it closes the open elements.</summary>
    private static XmlWriter StartSheet(Stream part)
    {
        var xml = XmlWriter.Create(part, new XmlWriterSettings { NewLineHandling = NewLineHandling.Entitize });
        xml.WriteStartElement("worksheet", Namespace);
        xml.WriteStartElement("sheetData", Namespace);
        return xml;
    }

    private static void WriteRow(XmlWriter xml, int number, object[] values)
    {
        xml.WriteStartElement("row", Namespace);
        xml.WriteAttributeString("r", $"{number}");
        foreach (var (column, value) in values.Index())
        {
            xml.WriteStartElement("c", Namespace);
            xml.WriteAttributeString("r", $"{CellAddress.GetColumnName(column)}{number}");
            WriteValue(xml, value);
            xml.WriteEndElement();
        }

        xml.WriteEndElement();
    }

    private static void WriteValue(XmlWriter xml, object value)
    {
        switch (value)
        {
            case string text:
                xml.WriteAttributeString("t", "inlineStr");
                xml.WriteStartElement("is", Namespace);
                xml.WriteStartElement("t", Namespace);
                xml.WriteAttributeString("xml", "space", null, "preserve");
                xml.WriteString(WorkbookText.Escape(text));
                xml.WriteEndElement();
                xml.WriteEndElement();
                break;
            case bool isTrue:
                xml.WriteAttributeString("t", "b");
                xml.WriteElementString("v", Namespace, isTrue ? "1" : "0");
                break;
            default:
                xml.WriteElementString("v", Namespace, Convert.ToString(value, CultureInfo.InvariantCulture));
                break;
        }
    }
}

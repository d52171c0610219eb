using System.IO.Compression;
using System.Security;
using System.Text;

namespace ProductPlatform.UnitTests.Spreadsheets;

/// <summary>Builds a workbook from XML, so that a test controls the details in which programs differ.</summary>
internal sealed class TestWorkbook
{
    internal const string Link = "https://example.org/mug.jpg";

    private const string Schemas = "http://schemas.openxmlformats.org";
    private const string Relations = Schemas + "/officeDocument/2006/relationships";
    private const string Namespaces = $"xmlns='{Schemas}/spreadsheetml/2006/main' xmlns:r='{Relations}'";

    private readonly List<(string Name, string State, string Kind, string Xml)> _sheets = [];

    /// <summary>The number format of style 1.</summary>
    internal string Format { get; init; } = "General";

    /// <summary>The number format of style 2. The default is a date.</summary>
    internal int BuiltInFormat { get; init; } = 14;

    internal bool CountsFrom1904 { get; init; }

    internal string SharedStrings { get; init; } = "";

    /// <summary>Converts lines with tabs to rows whose cells have no addresses.</summary>
    internal static string Rows(string text) =>
        string.Concat(text.Split('\n').Select(line => $"<row>{string.Concat(line.Split('\t').Select(TextCell))}</row>"));

    internal static string TextCell(string text) => $"<c t='inlineStr'><is><t>{SecurityElement.Escape(text)}</t></is></c>";

    internal static byte[] From(string text) => new TestWorkbook().Add(Rows(text)).Build();

    /// <param name="linked">The cells that link to <see cref="Link"/>.</param>
    internal TestWorkbook Add(string rows, string name = "Sheet", string state = "visible", string linked = "Z9")
    {
        _sheets.Add(
            (
                name,
                state,
                "worksheet",
                $"<dimension ref='A1'/><sheetData>{rows}</sheetData><hyperlinks><hyperlink ref='{linked}' r:id='link'/></hyperlinks>"
            )
        );
        return this;
    }

    internal TestWorkbook AddChart()
    {
        _sheets.Add(("Chart", "visible", "chartsheet", ""));
        return this;
    }

    internal byte[] Build() => Zip(BuildParts());

    /// <summary>Returns the XML of each part by its path, for a test to change it.</summary>
    internal Dictionary<string, string> BuildParts()
    {
        var styles = $"""
            <numFmts><numFmt numFmtId='164' formatCode='{Format.Replace("<", "&lt;", StringComparison.Ordinal)}'/></numFmts>
            <cellXfs><xf/><xf numFmtId='164'/><xf numFmtId='{BuiltInFormat}'/></cellXfs>
            """;
        List<(string Name, string Kind, string Root, string Xml)> parts =
        [
            ("styles", "styles", "styleSheet", styles),
            ("strings", "sharedStrings", "sst", SharedStrings),
            .. _sheets.Select(sheet => (sheet.Name, sheet.Kind, sheet.Kind, sheet.Xml)),
        ];
        var files = _sheets.ToDictionary(sheet => $"xl/_rels/{sheet.Name}.xml.rels", _ => Relate([("link", "hyperlink", Link)]));
        files["_rels/.rels"] = Relate([("book", "officeDocument", "xl/workbook.xml")]);
        files["xl/_rels/workbook.xml.rels"] = Relate(parts.Select(part => (part.Name, part.Kind, $"{part.Name}.xml")));
        var tabs = _sheets.Select(sheet => $"<sheet name='{sheet.Name}' state='{sheet.State}' r:id='{sheet.Name}'/>");
        parts.Add(
            (
                "workbook",
                "sheet.main",
                "workbook",
                $"<workbookPr date1904='{(CountsFrom1904 ? 1 : 0)}'/><sheets>{string.Concat(tabs)}</sheets>"
            )
        );
        parts.ForEach(part => files[$"xl/{part.Name}.xml"] = $"<{part.Root} {Namespaces}>{part.Xml}</{part.Root}>");
        var types = parts.Select(part =>
            $"<Override PartName='/xl/{part.Name}.xml' ContentType='application/vnd.openxmlformats-officedocument.spreadsheetml.{part.Kind}+xml'/>"
        );
        files["[Content_Types].xml"] = $"""
            <Types xmlns='{Schemas}/package/2006/content-types'>
            <Default Extension='rels' ContentType='application/vnd.openxmlformats-package.relationships+xml'/>{string.Concat(types)}
            </Types>
            """;
        return files;
    }

    internal static byte[] Zip(Dictionary<string, string> files, CompressionLevel level = CompressionLevel.Fastest)
    {
        using var file = new MemoryStream();
        using (var archive = new ZipArchive(file, ZipArchiveMode.Create))
        {
            foreach (var (name, content) in files)
            {
                using var entry = archive.CreateEntry(name, level).Open();
                entry.Write(Encoding.UTF8.GetBytes(content));
            }
        }

        return file.ToArray();
    }

    private static string Relate(IEnumerable<(string Id, string Kind, string Target)> targets)
    {
        var items = targets.Select(item =>
            $"<Relationship Id='{item.Id}' Type='{Relations}/{item.Kind}' Target='{item.Target}' "
            + (item.Target == Link ? "TargetMode='External'/>" : "/>")
        );
        return $"<Relationships xmlns='{Schemas}/package/2006/relationships'>{string.Concat(items)}</Relationships>";
    }
}

using System.Globalization;
using System.IO.Compression;
using System.Security;
using System.Text;
using System.Text.RegularExpressions;
using Admin.Importing.Spreadsheets;
using Xunit.Abstractions;

namespace ProductPlatform.UnitTests.Spreadsheets;

public sealed partial class WorkbookFuzzTests(ITestOutputHelper output)
{
    private static readonly string[] TextPieces =
    [
        .. "a|é|😀|中| |\n|\t|\u0001|_|_x|_x0041_|0041|<|>|&|'|\"|]]>|=1|<row r='1'/>|</v>".Split('|'),
    ];

    private static readonly string[] FormatPieces =
    [
        .. "0|#|?|.|,|;|%|/|E+|e-|@|\"|\"€\"|\\|_|*|[|]|[$€-407]|[$|[>1]|[<=-1e99]|[Red]|[h]|yyyy|m|d|h|ss|AM/PM|General| |-|9|g|b".Split(
            '|'
        ),
    ];

    private static readonly string[] Values =
    [
        .. "|0|-0|-1|1|2|0.5|-0.5|60|1e15|1e27|-1e28|1e308|5e-324|NaN|2958466|2147483647|99999999999999999999999999999999".Split('|'),
        .. "A1|A0|B2:A1|XFE1|ZZZZZZZZ1|s|b|d|e|str|2021-01-01|0001-01-01T00:00+14:00|..|//|%|link|_xD800_|&#0;".Split('|'),
    ];

    private static readonly string[] XmlPieces =
    [
        .. "|<|>|/|'|&|\0|<row>|</row>|<c>|</c>|<v>|<is/>|<f>A1</f>|<!--|-->|<![CDATA[|<?a?>|<!DOCTYPE a>|<skipped rows='9'/>|x:".Split(
            '|'
        ),
    ];

    [Fact]
    public void Generated_workbooks_are_read_or_refused() =>
        Fuzzing.Run(
            output,
            cases: 60,
            Values_are_read_at_their_addresses,
            An_export_is_read_back,
            An_amount_is_rounded_like_its_digits,
            Any_format_shows_any_number,
            Damaged_XML_is_read_or_refused,
            A_damaged_archive_is_read_or_refused
        );

    private static void Values_are_read_at_their_addresses(Random random)
    {
        var (parts, expected) = CreateWorkbook(random, maxGap: random.Pick(3, 3, 3, 6000));

        Assert.Equal(expected, Read(TestWorkbook.Zip(parts)).Select(found => (found.Row, found.Cell.Column, found.Cell.Text)));
    }

    private static void An_export_is_read_back(Random random)
    {
        var texts = Enumerable.Range(0, 5).Select(_ => CreateText(random)).ToArray();
        using var file = new MemoryStream();
        WorkbookWriter.WriteAsync(file, "Sheet", new object[][] { [.. texts] }.ToAsyncEnumerable(), default).GetAwaiter().GetResult();

        Assert.Equal(texts, Read(file.ToArray()).Select(found => found.Cell.Text));
    }

    private static void An_amount_is_rounded_like_its_digits(Random random)
    {
        var places = random.Next(5);
        var digits = random.NextInt64(1_000_000_000_000) >> random.Next(40);
        var sign = random.Pick(1, -1);
        var stored = (sign * digits / Math.Pow(10, places + 1)).ToString("G17", CultureInfo.InvariantCulture);
        var number = random.Pick("0", "#,##0") + (places == 0 ? "" : "." + new string(random.Pick('0', '#'), places));
        var format = random.Pick("N\\ \"€\"", "[$€-407]N;[Red]\\-[$€-407]N", "_(€* N_);_(€* \\(N\\);_(€* \"-\"??_);_(@_)");

        var cell = ReadNumber(format.Replace("N", number, StringComparison.Ordinal), stored);

        Assert.Equal((sign * ((digits + 5) / 10) / (decimal)Math.Pow(10, places), "€"), (cell.ShownNumber, cell.Currency));
    }

    private static void Any_format_shows_any_number(Random random)
    {
        var stored = random.Pick("0", "-1", "0.5", "60", "1234.5678", "-1e-9", "1e15", "1e27", "-1e28", "1e308", "5e-324", "2958466");

        var cell = ReadNumber(random.Join(8, () => random.Pick(FormatPieces)), stored);

        Assert.InRange(cell.Text.Length, 1, 1000);
        if (cell.ShownNumber is { } shown)
            Assert.InRange(shown - decimal.Parse(stored, NumberStyles.Float, CultureInfo.InvariantCulture), -0.5m, 0.5m);
    }

    private static void Damaged_XML_is_read_or_refused(Random random)
    {
        var (parts, _) = CreateWorkbook(random, maxGap: 3);
        for (var count = random.Next(1, 4); count > 0; count--)
        {
            var path = random.Pick("xl/Sheet.xml", random.Pick([.. parts.Keys]));
            parts[path] =
                random.Next(3) == 0
                    ? random.Mutate(parts[path], XmlPieces)
                    : Value.Replace(parts[path], match => random.Next(20) == 0 ? random.Pick(Values) : match.Value);
        }

        AssertReadOrRefused(TestWorkbook.Zip(parts));
    }

    private static void A_damaged_archive_is_read_or_refused(Random random)
    {
        var file = TestWorkbook.Zip(
            CreateWorkbook(random, maxGap: 3).Parts,
            random.Pick(CompressionLevel.Fastest, CompressionLevel.NoCompression)
        );
        for (var count = random.Next(1, 4); count > 0; count--)
            file[^random.Next(1, random.Pick(file.Length, 600))] = (byte)random.Pick(0, 255, random.Next(256));

        AssertReadOrRefused(random.Next(10) == 0 ? file[..random.Next(file.Length)] : file);
    }

    private static void AssertReadOrRefused(byte[] file)
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        try
        {
            Assert.All(Read(file), found => Assert.True(found is { Row: > 0, Cell: { Column: >= 0, IsEmpty: false } }));
        }
        catch (SpreadsheetException refusal)
        {
            Assert.IsNotType<NullReferenceException>(refusal.InnerException);
        }

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 20_000_000);
    }

    /// <summary>Writes cells in the ways of different programs, between formatted empty rows.</summary>
    private static (Dictionary<string, string> Parts, List<(int, int, string)> Cells) CreateWorkbook(Random random, int maxGap)
    {
        List<(int, int, string)> cells = [];
        List<string> shared = [];
        var xml = new StringBuilder();
        var hasAddresses = random.Next(2) == 0;
        var emptyRow = random.Pick("<row@/>", "<row@ ht='9'/>", "<row@><c s='1'/><c/></row>", "<row@>\n <c s='1'></c>\n</row>");
        var row = 0;
        for (var count = random.Next(1, 5); count > 0; count--)
        {
            for (var gap = random.Next(maxGap); gap > 0; gap--)
                xml.Append(emptyRow.Replace("@", Address($"{++row}"), StringComparison.Ordinal));

            xml.Append("<row" + Address($"{++row}") + ">");
            for (var column = 0; column < random.Next(6); column += hasAddresses ? random.Next(1, 3) : 1)
            {
                var (text, content) = CreateCell(random, shared);
                xml.Append("<c" + Address($"{(char)('A' + column)}{row}") + content + "</c>");
                cells.Add((row, column, text));
            }

            xml.Append("</row>");
        }

        return (
            new TestWorkbook { SharedStrings = string.Concat(shared) }
                .Add(xml.ToString(), linked: "A1:A3")
                .BuildParts(),
            cells
        );

        string Address(string address) => hasAddresses ? $" r='{address}'" : "";
    }

    private static (string Text, string Content) CreateCell(Random random, List<string> shared)
    {
        var text = CreateText(random);
        var escaped = SecurityElement.Escape(WorkbookText.Escape(text));
        var number = random.Next().ToString(CultureInfo.InvariantCulture);
        shared.Add($"<si><t>{escaped}</t></si>");
        return random.Pick(
            (text, $" t='s'><v>{shared.Count - 1}</v>"),
            (text, $" t='inlineStr'><is><t>{escaped}</t></is>"),
            ("a" + text, $" t='inlineStr'><is><r><t><![CDATA[a]]></t></r><r><rPr/><t>{escaped}</t></r></is >"),
            (text, $" t='str'><f>A1</f><v>{escaped}</v>"),
            (number, $" s='1'><v>{number}</v >"),
            ("2021-01-01", " s='2'><v>44197</v>"),
            ("=A1", "><f>A1</f>"),
            ("TRUE", " t='b'><v>1</v>")
        );
    }

    private static string CreateText(Random random) => random.Join(6, () => random.Pick(TextPieces)) + "x";

    private static Cell ReadNumber(string format, string stored) =>
        Assert
            .Single(
                Read(
                    new TestWorkbook { Format = format }
                        .Add($"<row><c s='1'><v>{stored}</v></c></row>")
                        .Build()
                )
            )
            .Cell;

    private static List<(int Row, Cell Cell)> Read(byte[] file)
    {
        using var source = Spreadsheet.Open(file, encoding: null, CancellationToken.None);
        return [.. source.Sheets.SelectMany(sheet => sheet.Rows).SelectMany(row => row.Cells.Select(cell => (row.Number, cell)))];
    }

    [GeneratedRegex("(?<==')[^']*|(?<=<v>)[^<]*", RegexOptions.None, 5000)]
    private static partial Regex Value { get; }
}

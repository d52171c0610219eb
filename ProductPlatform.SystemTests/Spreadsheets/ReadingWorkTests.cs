using System.Text;
using Admin.Importing.Spreadsheets;
using ProductPlatform.UnitTests.Spreadsheets;

namespace ProductPlatform.SystemTests.Spreadsheets;

/// <summary>Small files that cause much work, and large files that are ordinary.</summary>
public sealed class ReadingWorkTests
{
    private const int Megabyte = 1024 * 1024;
    private const string SheetPath = "xl/Sheet.xml";

    private static readonly string Products = TestWorkbook.Rows("Title\nMug");

    private static readonly Dictionary<string, Func<byte[]>> ComplexFiles = new()
    {
        ["depth"] = () => WithRows(Repeat(100_000, "<a>") + Repeat(100_000, "</a>")),
        ["empty elements"] = () => WithRows(Repeat(6_100_000, "<a/>")),
        ["attributes of an element"] = () => WithRows($"<a {Repeat(300, number => $"a{number}='' ")}/>"),
        ["attribute value"] = () => WithRows($"<a b='{new string('x', 2 * Megabyte)}'/>"),
        ["comment"] = () => WithRows($"<!--{new string('x', 2 * Megabyte)}-->"),
        ["long tags"] = () => WithRows(Repeat(200, $"<a b='{new string('x', 100_000)}'/>")),
        ["long name"] = () => WithRows($"<{new string('a', 60_000)}/>"),
        ["different names"] = () => WithRows(Repeat(20_000, number => $"<a{number}/>")),
        ["styles"] = () => Insert("xl/styles.xml", "</cellXfs>", Repeat(200_000, "<xf/>")),
        ["number formats"] = () => Insert("xl/styles.xml", "</numFmts>", Repeat(6000, number => $"<numFmt numFmtId='{number}'/>")),
        ["links"] = () => Insert(SheetPath, "</hyperlinks>", Repeat(250_000, "<hyperlink ref='A1' r:id='link'/>")),
        ["relationships"] = () => Insert("_rels/.rels", "</Relationships>", Repeat(250_000, "<Relationship/>")),
        ["shared strings"] = () =>
            new TestWorkbook { SharedStrings = Repeat(6_100_000, "<si/>") }
                .Add("<row><c t='s'><v>6000000</v></c></row>")
                .Build(),
        ["sheets"] = () => Enumerable.Range(0, 1001).Aggregate(new TestWorkbook(), (book, number) => book.Add("", $"s{number}")).Build(),
        ["archive entries"] = () => TestWorkbook.Zip(Enumerable.Range(0, 50_001).ToDictionary(number => $"{number}", _ => "")),
    };

    public static TheoryData<string> ComplexKinds => [.. ComplexFiles.Keys];

    [Theory]
    [MemberData(nameof(ComplexKinds))]
    public void A_workbook_is_refused_for_too_much(string kind) => AssertRefused("too complex", ComplexFiles[kind](), maxMegabytes: 100);

    [Fact]
    public void A_cell_has_a_greatest_length()
    {
        var text = "Title\n" + new string('x', SheetLimits.MaxCellCharacters + 1);

        AssertRefused("A cell has more than 10,000,000", Encoding.UTF8.GetBytes(text), maxMegabytes: 1);
        AssertRefused("A cell has more than 10,000,000", TestWorkbook.From(text), maxMegabytes: 25);
    }

    [Fact]
    public void The_number_of_filled_cells_is_limited()
    {
        AssertRefused("3,000,000 filled cells", Encoding.UTF8.GetBytes(Repeat(7501, Repeat(400, "1,") + "\n")), maxMegabytes: 300);
        AssertRefused("3,000,000 filled cells", WithRows(Repeat(7501, $"<row>{Repeat(400, "<c><v>1</v></c>")}</row>")), maxMegabytes: 100);
    }

    [Fact]
    public void Sheets_that_name_one_part_are_one_sheet()
    {
        var parts = new TestWorkbook().Add(Products).Add(Products, "Copy").BuildParts();
        const string Relationships = "xl/_rels/workbook.xml.rels";
        parts[Relationships] = parts[Relationships].Replace("Copy.xml", "./SHEET.xml", StringComparison.Ordinal);

        using var file = Spreadsheet.Open(TestWorkbook.Zip(parts), encoding: null, CancellationToken.None);

        Assert.Equal("Sheet", Assert.Single(file.Sheets).Name);
    }

    [Fact]
    public void A_refused_sheet_leaves_the_others_usable()
    {
        var book = new TestWorkbook().Add(Repeat(6_100_000, "<a/>"), "Other").Add(Products);
        using var file = Spreadsheet.Open(book.Build(), encoding: null, CancellationToken.None);

        Assert.Throws<SpreadsheetException>(() => file.Sheets[0].Rows.Count());
        Assert.Equal(2, file.Sheets[1].Rows.Count());
        Assert.Throws<SpreadsheetException>(() => file.Sheets[0].Rows.Count());
    }

    [Fact]
    public void A_million_formatted_empty_rows_are_skipped_and_keep_their_numbers()
    {
        var file = WithRows(Repeat(1_000_000, $"<row>{Repeat(5, "<c s='1'/>")}</row>") + TestWorkbook.Rows("Cup"));
        List<int> numbers = [];

        AssertAllocates(maxMegabytes: 10, () => Read(file, row => numbers.Add(row.Number)));

        Assert.Equal([1, 2, 1_000_003], numbers);
    }

    [Fact]
    public void A_large_sheet_with_links_can_be_read_again()
    {
        var row = $"<row>{Repeat(6, "<c r='A1' s='0' t='n'><v>1</v></c>")}</row>";
        using var file = Spreadsheet.Open(
            new TestWorkbook().Add(Repeat(20_000, row), linked: "A20000").Build(),
            encoding: null,
            CancellationToken.None
        );

        Assert.Equal(TestWorkbook.Link, file.Sheets[0].Rows.Last()[0].Link);
        Assert.Equal(TestWorkbook.Link, file.Sheets[0].Rows.Last()[0].Link);
    }

    [Theory]
    [InlineData("\n")]
    [InlineData(", ,\"\",\n")]
    public void Empty_lines_of_text_need_no_memory(string line)
    {
        var file = Encoding.UTF8.GetBytes("Title,SKU\n" + Repeat(1_000_000, line) + "Mug,1");
        List<int> numbers = [];

        AssertAllocates(maxMegabytes: 2, () => Read(file, row => numbers.Add(row.Number)));

        Assert.Equal([1, 1_000_002], numbers);
    }

    [Fact]
    public void A_text_file_allocates_little_more_than_its_strings()
    {
        var file = Encoding.UTF8.GetBytes(Repeat(20_000, $"Mug,M-1,19.99,,,,Kitchen,{new string('x', 1170)}\n"));
        var characters = 0;

        AssertAllocates(maxMegabytes: 60, () => Read(file, row => characters += row[7].Text.Length));

        Assert.Equal(20_000 * 1170, characters);
    }

    private static byte[] WithRows(string xml) => new TestWorkbook().Add(Products + xml).Build();

    private static byte[] Insert(string path, string before, string xml)
    {
        var parts = new TestWorkbook().Add(Products).BuildParts();
        parts[path] = parts[path].Replace(before, xml + before, StringComparison.Ordinal);
        return TestWorkbook.Zip(parts);
    }

    private static string Repeat(int count, string text) => new StringBuilder().Insert(0, text, count).ToString();

    private static string Repeat(int count, Func<int, string> text) => string.Concat(Enumerable.Range(0, count).Select(text));

    private static void Read(byte[] file, Action<SheetRow> use)
    {
        using var source = Spreadsheet.Open(file, encoding: null, CancellationToken.None);
        foreach (var row in source.Sheets[0].Rows)
            use(row);
    }

    private static void AssertRefused(string reason, byte[] file, int maxMegabytes) =>
        AssertAllocates(maxMegabytes, () =>
            Assert.Contains(reason, Assert.Throws<SpreadsheetException>(() => Read(file, _ => { })).Message, StringComparison.Ordinal)
        );

    private static void AssertAllocates(int maxMegabytes, Action action)
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        action();
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, maxMegabytes * Megabyte);
    }
}

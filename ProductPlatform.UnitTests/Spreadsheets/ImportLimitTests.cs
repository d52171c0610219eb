using System.Text;
using Admin.Importing.Planning;
using Admin.Importing.Spreadsheets;

namespace ProductPlatform.UnitTests.Spreadsheets;

public sealed class ImportLimitTests
{
    [Fact]
    public void Only_products_count_towards_the_limit_of_products()
    {
        var text = "Price list\t\n\nHandle\tTitle\n" + Repeat(20_000, number => $"h{number}\tMug {number}\nh{number}\t\n\n");

        Assert.Equal(20_000, Plans.Create(TestWorkbook.From(text)).Count(RowOutcome.Added));
        AssertRefused("20,000 products", Encoding.UTF8.GetBytes(text + "last\tCup"));
    }

    [Fact]
    public void Reading_ends_at_the_limit()
    {
        var rows = TestWorkbook.Rows("Title" + Repeat(20_001, _ => "\nMug"));

        AssertRefused("20,000 products", new TestWorkbook().Add(rows + "<row><c t='s'><v>damaged</v></c></row>").Build());
    }

    [Fact]
    public void A_table_has_up_to_500_filled_columns()
    {
        var header = "Title" + Repeat(499, _ => "\tx");

        Assert.Equal("Added Mug", Plans.Create(TestWorkbook.From(header + "\nMug")).Describe());
        AssertRefused("500 columns", TestWorkbook.From(header + "\tx\nMug"));
        AssertRefused("500 columns", Encoding.UTF8.GetBytes("Title" + Repeat(100_000, _ => ",x") + "\nMug"));
    }

    [Fact]
    public void Repeating_a_shared_text_counts_towards_the_limit_of_characters()
    {
        var book = new TestWorkbook { SharedStrings = $"<si><t>{new string('x', 30_000)}</t></si>" };

        AssertRefused(
            "50,000,000 characters",
            book.Add(TestWorkbook.Rows("Title") + Repeat(2000, _ => "<row><c t='s'><v>0</v></c></row>")).Build()
        );
    }

    [Fact]
    public void The_unpacked_size_is_limited()
    {
        var megabyte = new string(' ', 1024 * 1024);

        AssertRefused("200 MB", TestWorkbook.Zip(Enumerable.Range(0, 201).ToDictionary(number => $"workbook{number}.xml", _ => megabyte)));
    }

    [Fact]
    public void A_refusal_names_its_cause()
    {
        AssertRefused("Line 2 contains a NUL", "Title\nM\0ug"u8.ToArray());
        AssertRefused("Choose an Excel workbook", TestWorkbook.Zip(new() { ["content.xml"] = "" }));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Reading_stops_when_the_client_leaves(bool isWorkbook)
    {
        using var client = new CancellationTokenSource();
        using var source = Spreadsheet.Open(
            isWorkbook ? TestWorkbook.From("Title\nMug") : "Title\nMug"u8.ToArray(),
            encoding: null,
            client.Token
        );
        using var rows = source.Sheets[0].Rows.GetEnumerator();
        Assert.True(rows.MoveNext());

        client.Cancel();

        Assert.Throws<OperationCanceledException>(() => rows.MoveNext());
    }

    private static string Repeat(int count, Func<int, string> text) => string.Concat(Enumerable.Range(0, count).Select(text));

    private static void AssertRefused(string reason, byte[] file) =>
        Assert.Contains(reason, Assert.Throws<SpreadsheetException>(() => Plans.Create(file)).Message, StringComparison.Ordinal);
}

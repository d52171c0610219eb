using System.Text;
using Admin.Importing.Spreadsheets;

namespace ProductPlatform.UnitTests.Spreadsheets;

public sealed class CsvTests
{
    /// <summary>Tests that spreadsheet programs don't read cells as formulas, with any separator.</summary>
    [Theory]
    [InlineData("=1+1")]
    [InlineData("+1")]
    [InlineData("-1")]
    [InlineData("@SUM(A1)")]
    [InlineData("\uFF1D1+1")]
    [InlineData("\uFF0B1")]
    [InlineData("\uFF0D1")]
    [InlineData("\uFF20SUM(A1)")]
    [InlineData(";=1+1")]
    [InlineData("mug;=cmd|' /C calc'!A0;")]
    [InlineData("mug\t=1+1")]
    [InlineData("mug|\uFF1D1+1")]
    [InlineData("mug,=1+1")]
    [InlineData("mug\n=1+1")]
    [InlineData("mug\r\n+1")]
    [InlineData("mug\r-1")]
    [InlineData("mug;\"=1+1")]
    [InlineData("mug;\"\"=1+1\"\"")]
    public async Task No_cell_starts_like_a_formula_with_any_separator(string title)
    {
        var text = await WriteAsync(["id", "title", "image", "likes"], ["1", title, "i", "0"]);

        // Quotation marks don't prevent formulas, because a program with another separator doesn't recognize them.
        foreach (var separator in ",;\t|")
            Assert.DoesNotMatch("(?m)^\"*[=+\\-@\uFF1D\uFF0B\uFF0D\uFF20]", string.Join('\n', text.Split(separator, '\r', '\n')));
        Assert.Equal(["1", title, "i", "0"], Read(text)[^1].Cells.Select(Csv.Unescape));
    }

    [Theory]
    [InlineData("'")]
    [InlineData("''=")]
    [InlineData("'quoted'")]
    [InlineData("'tis")]
    [InlineData("''tis''")]
    [InlineData("rock;'n'=roll")]
    [InlineData("a;'=b,''-c")]
    [InlineData("a\r\nb\rc\nd")]
    [InlineData("a\u2028b\u2029c\u0085d\u000ce")]
    [InlineData("\"a\", \"b\"")]
    [InlineData("\ttab")]
    public async Task A_cell_can_be_written_and_read_again(string title)
    {
        var text = await WriteAsync(["id", "title", "image"], ["1", title, "i"], ["2", "next", "i"]);

        var rows = Read(text);

        Assert.Equal(["1", title, "i"], rows[1].Cells.Select(Csv.Unescape));
        Assert.Equal(["2", "next", "i"], rows[2].Cells);
    }

    [Fact]
    public async Task Cells_are_quoted_if_necessary_and_lines_end_with_CR_LF() =>
        Assert.Equal(
            "1,\"a,b\",\"say \"\"c\"\"\",\"d\ne\", f ,g;h,\"'=i,j\"\r\n",
            await WriteAsync(["1", "a,b", "say \"c\"", "d\ne", " f ", "g;h", "=i,j"])
        );

    [Theory]
    [InlineData("title,image\na;b,i\nc;d;e,i", "title image/a;b i/c;d;e i")]
    [InlineData("title;image\na,b;i\na,b;i", "title image/a,b i/a,b i")]
    [InlineData("title\timage\na\ti", "title image/a i")]
    [InlineData("\"title\";\"image\"\na;i", "title image/a i")]
    [InlineData("sep=;\ntitle;image\na;i", "title image/a i")]
    [InlineData("\"sep=;\"\ntitle;image\na;i", "title image/a i")]
    [InlineData("SEP=|\r\ntitle|image\r\na|i", "title image/a i")]
    [InlineData("something else", "something else")]
    public void The_separator_is_detected(string text, string expected) =>
        Assert.Equal(expected, string.Join('/', Read(text).Select(row => string.Join(' ', row.Cells))));

    [Theory]
    [InlineData("title,image\n\"a,i\nb,j\n", "Line 2: a quotation mark has no counterpart.")]
    [InlineData("title,image\n\"a\"\"", "Line 2: a quotation mark has no counterpart.")]
    [InlineData("title,image\n\"a\nb\",i\n\"c\"d,i", "Line 4: there is text between a closing quotation mark and the separator.")]
    public void A_missing_quotation_mark_is_reported_with_its_line(string text, string expected) =>
        Assert.Equal(expected, Assert.Throws<SpreadsheetException>(() => Read(text)).Message);

    [Fact]
    public void A_quotation_mark_within_a_cell_is_text() => Assert.Equal(["24\" print", "i"], Read("title,image\n24\" print,i")[^1].Cells);

    [Theory]
    [InlineData("title,image\ra,i\rb,j")]
    [InlineData("title,image\r\na,i\r\n\r\nb,j\r\n")]
    [InlineData("sep=,\r\ntitle,image\na,i\n,\nb,j\n\n")]
    public void All_line_endings_are_supported_and_empty_lines_are_skipped(string text) =>
        Assert.Equal(["title image", "a i", "b j"], Read(text).Select(row => string.Join(' ', row.Cells)));

    [Fact]
    public void Rows_have_line_numbers() =>
        Assert.Equal([2, 3, 6], Read("sep=,\ntitle,image\n\"a\r\nb\",i\n\n\"c\rd\",j").Select(row => row.Line));

    [Fact]
    public void The_byte_order_mark_determines_the_encoding()
    {
        var expected = ("Käse 🧀", false);
        foreach (var encoding in new Encoding[] { Encoding.UTF8, Encoding.Unicode, Encoding.BigEndianUnicode, Encoding.UTF32 })
            Assert.Equal(expected, Decode([.. encoding.Preamble, .. encoding.GetBytes("Käse 🧀")]));
        Assert.Equal(expected, Decode(Encoding.UTF8.GetBytes("Käse 🧀")));
        Assert.True(Decode(Encoding.Latin1.GetBytes("Käse")).IsGuessed);
    }

    private static (string Text, bool IsGuessed) Decode(byte[] bytes)
    {
        using var file = new TextFile(new DecodedText(bytes, chosen: null), CancellationToken.None);
        return (file.Text, file.Decoded.IsGuessed);
    }

    private static List<(int Line, string[] Cells)> Read(string text)
    {
        using var file = new TextFile(new DecodedText(Encoding.UTF8.GetBytes(text), Encoding.UTF8), CancellationToken.None);
        return [.. file.Sheets[0].Rows.Select(row => (row.Number, Array.ConvertAll(row.Cells, cell => cell.Text)))];
    }

    [Fact]
    public void A_file_in_an_unknown_encoding_is_rejected_with_instructions()
    {
        var refusal = Assert.Throws<SpreadsheetException>(() => Decode(Encoding.Unicode.GetBytes("Käse")));

        Assert.Contains("CSV UTF-8", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("''tis a mug", "'tis a mug")]
    [InlineData("'=1+1", "=1+1")]
    [InlineData("'-10 %", "-10 %")]
    public void A_cell_of_an_export_of_an_earlier_version_is_read(string cell, string title) => Assert.Equal(title, Csv.Unescape(cell));

    [Theory]
    [InlineData('"')]
    [InlineData('\'')]
    [InlineData(',')]
    [InlineData('=')]
    public async Task The_time_grows_linearly_with_the_length_of_a_cell(char character)
    {
        var cell = "," + new string(character, 1024 * 1024);

        // If the time grew with the square of the length, this would take an hour, and the test would count as hung.
        var read = await Task.Run(async () => Csv.Unescape(Read(await WriteAsync(["title", "image"], [cell, "i"]))[^1].Cells[0]))
            .WaitAsync(TimeSpan.FromMinutes(5));

        Assert.Equal(cell, read);
    }

    private static async Task<string> WriteAsync(params string[][] rows)
    {
        var stream = new MemoryStream();
        await using (var writer = Csv.CreateWriter(stream))
        {
            foreach (var row in rows)
                await writer.WriteRowAsync(row, CancellationToken.None);
        }

        return Encoding.UTF8.GetString(stream.ToArray()).TrimStart('\uFEFF');
    }
}

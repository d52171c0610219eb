using System.IO.Compression;
using Admin.Importing.Planning;
using Admin.Importing.Spreadsheets;
using static ProductPlatform.UnitTests.Spreadsheets.TestWorkbook;

namespace ProductPlatform.UnitTests.Spreadsheets;

public sealed class WorkbookTests
{
    [Theory]
    [InlineData("00000", "42", "00042")]
    [InlineData("General", "4.006381333931E+12", "4006381333931")]
    [InlineData("General", "12345678901234567890", "12345678901234567890")]
    [InlineData("General", "0.30000000000000004", "0.3")]
    [InlineData("0.00E+00", "4006381333931", "4006381333931")]
    [InlineData("0.0", "1.25", "1.25")]
    [InlineData("#,##0.00", "1250.5", "1,250.50")]
    [InlineData("0%", "0.5", "50%")]
    [InlineData("@", "42", "42")]
    [InlineData("yyyy;;", "-42", "-42")]
    [InlineData("h:mm", "0.06527777777777778", "1:34")]
    [InlineData("dd.mm.yyyy", "44197", "01.01.2021")]
    [InlineData("dd.mm.yyyy", "4006381333931", "4006381333931")]
    public void A_title_is_what_the_sheet_shows_with_all_digits(string format, string value, string title) =>
        Assert.Equal(title, Plan(new() { Format = format }, $"<c s='1'><v>{value}</v></c>").After.Content.Title);

    [Fact]
    public void Dates_can_count_from_1904() =>
        Assert.Equal("2021-01-01", Plan(new() { CountsFrom1904 = true }, "<c s='2'><v>42735</v></c>").After.Content.Title);

    [Fact]
    public void Formatted_parts_of_a_text_are_joined_without_phonetic_hints()
    {
        var book = new TestWorkbook { SharedStrings = "<si/><si><r><rPr/><t>Oak </t></r><r><t>chair</t></r><rPh><t>x</t></rPh></si>" };

        Assert.Equal("Oak chair", Plan(book, "<c t='s'><v>1</v></c>").After.Content.Title);
    }

    [Fact]
    public void Likes_are_the_value_of_a_number()
    {
        Assert.Equal(1250UL, Plan(new() { Format = "0 \"likes\"" }, TextCell("Mug") + "<c/><c s='1'><v>1250</v></c>").After.InitialLikes);
        Assert.Equal(
            ["Likes must be a whole number. The value isn’t imported."],
            Plan(new(), TextCell("Mug") + "<c/><c><v>1.125</v></c>").Warnings
        );
    }

    [Theory]
    [InlineData("<c t='e'><v>#N/A</v></c>", "(#N/A)")]
    [InlineData("<c><f>B7</f><v/></c>", "(=B7)")]
    public void A_formula_without_a_result_is_an_error_of_its_row(string cell, string error) =>
        Assert.Contains(error, Assert.Single(Plan(new(), cell).Errors), StringComparison.Ordinal);

    [Theory]
    [InlineData("<c t='str'><v>View photo</v></c>", "B2")]
    [InlineData("<c t='str'><v>View photo</v></c>", "B1:B9")]
    [InlineData($"<c t='str'><f>HYPERLINK(\"{Link}\",\"View\")</f><v>View</v></c>", "A2")]
    [InlineData($"<c t='e'><f>_xlfn.IMAGE(\"{Link}\")</f><v>#VALUE!</v></c>", "A2")]
    public void Only_a_picture_is_the_target_of_a_link(string cell, string linked)
    {
        var draft = Plan(new(), TextCell("Mug") + cell, linked).After;

        Assert.Equal(("Mug", Link), (draft.Content.Title, draft.Content.Image));
    }

    [Theory]
    [InlineData("Chair; oak; red")]
    [InlineData("@@@fileid@@@,x")]
    public void Text_stays_text(string title) => Assert.Equal($"Added {title}", Plans.Create(From($"Title\n{title}")).Describe());

    [Fact]
    public void Only_cells_with_values_count()
    {
        var rows = Rows("Title") + $"<row>{TextCell("Mug")}<c r='XFD2'><v>1</v></c></row><row r='1048576'><c r='Z1048576' s='1'/></row>";

        var plan = Plans.Create(new TestWorkbook().Add(rows).Build());

        Assert.Equal("Added Mug", plan.Describe());
        Assert.Equal([0, 16_383], plan.Table.Columns.Keys);
    }

    [Fact]
    public void The_visible_sheet_with_the_best_header_is_chosen()
    {
        var book = new TestWorkbook()
            .AddChart()
            .Add(Rows("Title\tPicture\nOld\t/i"), "Old", "hidden")
            .Add(Rows("Name\tValue\nTax\t19"), "Settings")
            .Add(Rows("Title\tPicture\nMug\t/i"));

        Assert.Equal("Added Mug", Plans.Create(book.Build()).Describe());
    }

    [Fact]
    public void Damage_after_the_first_rows_refuses_the_whole_file()
    {
        var file = new TestWorkbook().Add(Rows("Title" + string.Concat(Enumerable.Repeat("\nMug", 99))) + "<row>").Build();

        Assert.Contains("damaged", Assert.Throws<SpreadsheetException>(() => Plans.Create(file)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Missing_parts_without_cells_do_not_matter()
    {
        using var file = new MemoryStream();
        file.Write(From("Title\nMug"));
        using (var archive = new ZipArchive(file, ZipArchiveMode.Update))
        {
            archive.GetEntry("xl/styles.xml")!.Delete();
            archive.GetEntry("[Content_Types].xml")!.Delete();
        }

        Assert.Equal("Added Mug", Plans.Create(file.ToArray()).Describe());
    }

    private static ImportLine Plan(TestWorkbook book, string cells, string linked = "Z9") =>
        Assert.Single(Plans.Create(book.Add(Rows("Title\tPicture\tLikes") + $"<row>{cells}</row>", linked: linked).Build()).Lines);
}

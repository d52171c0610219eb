using System.Globalization;
using Admin.Importing.Spreadsheets;

namespace ProductPlatform.UnitTests.Spreadsheets;

public sealed class ShownNumberTests
{
    private const string Accounting = """_-* #,##0.00\ "€"_-;\-* #,##0.00\ "€"_-;_-* "-"??\ "€"_-;_-@_-""";

    [Theory]
    [InlineData("#,##0.00\\ \"€\"", "23.6691", "23.67", "€")]
    [InlineData("#,##0.00\\ [$€-407];[Red]\\-#,##0.00\\ [$€-407]", "-23.6691", "-23.67", "€")]
    [InlineData("[$CHF-807]\\ #,##0.00", "1.005", "1.01", "CHF")]
    [InlineData("0.00\\ \\C\\H\\F", "2.6749999999999998", "2.68", "CHF")]
    [InlineData("\"R$\"\\ #,##0.00", "5", "5", "R$")]
    [InlineData("$#,##0_);($#,##0)", "2.5", "3", "$")]
    [InlineData("#,##0.00\\ \"zł\"", "1250.499", "1250.5", "zł")]
    [InlineData(Accounting, "23.6691", "23.67", "€")]
    [InlineData(Accounting, "0", "0", "€")]
    [InlineData("#,##0.00\\ _€", "23.6691", "23.67", null)]
    [InlineData("[$-407]0", "23.5", "24", null)]
    [InlineData("0.0#", "23.6691", "23.67", null)]
    [InlineData("0.000 \"kg; dry\"", "1.23456", "1.235", null)]
    [InlineData("[>=100]0;0.00", "100.4", "100", null)]
    [InlineData("[>=100]0;0.00", "99.444", "99.44", null)]
    [InlineData("[<1]0.000;[<100]0.00;0", "50.555", "50.56", null)]
    [InlineData("0.00;@", "-1.005", "-1.01", null)]
    [InlineData("General\\ \"€\"", "23.6691", null, "€")]
    public void An_amount_is_rounded_to_the_places_of_its_format(string format, string stored, string? shown, string? currency)
    {
        var cell = Read(new() { Format = format }, 1, stored);

        Assert.Equal((Parse(shown), currency), (cell.ShownNumber, cell.Currency));
    }

    [Theory]
    [InlineData("General")]
    [InlineData("@")]
    [InlineData("dd.mm.yyyy")]
    [InlineData("mm:ss.0")]
    [InlineData("0.0%")]
    [InlineData("# ?/?")]
    [InlineData("# ?/8")]
    [InlineData("0.00E+00")]
    [InlineData("#,##0,")]
    [InlineData("0.0,,\"M\"")]
    [InlineData("0\".\"00")]
    [InlineData("\"on request\"")]
    public void Other_formats_show_no_amount(string format) => Assert.Null(Read(new() { Format = format }, 1, "1234.5678").ShownNumber);

    [Theory]
    [InlineData("1235", 1, 3, 5, 6, 37, 38, 41, 42)]
    [InlineData("1234.57", 2, 4, 7, 8, 39, 40, 43, 44)]
    [InlineData(null, 0, 9, 10, 11, 12, 14, 20, 46, 47, 48, 49)]
    public void Built_in_formats_have_places_but_no_currency(string? shown, params int[] formats) =>
        Assert.All(formats.Select(format => Read(new() { BuiltInFormat = format }, 2, "1234.5678")), cell =>
            Assert.Equal((Parse(shown), null), (cell.ShownNumber, cell.Currency))
        );

    private static decimal? Parse(string? number) => number is null ? null : decimal.Parse(number, CultureInfo.InvariantCulture);

    private static Cell Read(TestWorkbook book, int style, string stored)
    {
        using var file = Spreadsheet.Open(
            book.Add($"<row><c s='{style}'><v>{stored}</v></c></row>").Build(),
            encoding: null,
            CancellationToken.None
        );
        return file.Sheets[0].Rows.Single()[0];
    }
}

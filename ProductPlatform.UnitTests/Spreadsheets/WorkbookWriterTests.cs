using System.IO.Compression;
using System.Xml.Linq;
using Admin.Importing.Spreadsheets;

namespace ProductPlatform.UnitTests.Spreadsheets;

public sealed class WorkbookWriterTests
{
    [Theory]
    [InlineData("=1+1", "=1+1")]
    [InlineData("a\0b\u001Fc", "a_x0000_b_x001F_c")]
    [InlineData("_x0041_", "_x005F_x0041_")]
    [InlineData("a\r\nb\tc", "a_x000D_\nb\tc")]
    [InlineData("  a  ", "_x0020_ a _x0020_")]
    public async Task A_text_is_stored_as_a_text_that_readers_do_not_change(string text, string stored)
    {
        var cell = await WriteAsync(text);

        Assert.Equal(("inlineStr", stored), (cell.Attribute("t")?.Value, cell.Value));
    }

    [Fact]
    public async Task The_highest_price_keeps_all_digits() =>
        Assert.Equal("99999999999.9999", (await WriteAsync(99_999_999_999.9999m)).Value);

    private static async Task<XElement> WriteAsync(object value)
    {
        using var file = new MemoryStream();
        await WorkbookWriter.WriteAsync(file, "Sheet", new object[][] { [value] }.ToAsyncEnumerable(), CancellationToken.None);
        await using var archive = new ZipArchive(file);
        await using var sheet = await archive.GetEntry("xl/worksheets/sheet1.xml")!.OpenAsync();
        var xml = await XDocument.LoadAsync(sheet, LoadOptions.None, CancellationToken.None);
        return xml.Descendants().Single(element => element.Name.LocalName == "c");
    }
}

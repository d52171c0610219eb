using System.Text;
using System.Text.RegularExpressions;
using MiniExcelLibs;

namespace ProductPlatform.Tests.Spreadsheets;

/// <summary>Tests the import of spreadsheets that were not made for it, and workbooks.</summary>
public sealed partial class SpreadsheetTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private readonly string _word = "w" + Guid.NewGuid().ToString("N")[..10];

    [Fact]
    public async Task An_exported_workbook_is_imported_without_a_change()
    {
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        await ImportSteps.ImportAsync(visitor, Encoding.UTF8.GetBytes($"title,image,visible\n=1+1 {_word},i,yes\n\"'tis {_word}\",i,no\n"));

        using var export = await visitor.GetAsync($"/admin/products/export?format=xlsx&q={_word}");
        var file = await export.Content.ReadAsByteArrayAsync();

        Assert.Contains($"=1+1 {_word}", MiniExcel.Query(new MemoryStream(file)).Select(row => (string)row.B));
        Assert.Contains("2 unchanged.", await ImportSteps.ImportAsync(visitor, file), StringComparison.Ordinal);
    }

    public static TheoryData<string, string, string> ForeignFiles =>
        new()
        {
            {
                "Shopify: further pictures have rows of their own",
                "Handle,Title,Vendor,Published,Image Src\nlamp-{0},{0} lamp,Me,true,https://e.org/1.jpg\nlamp-{0},,,,https://e.org/2.jpg\nmug-{0},{0} mug,Me,false,\n",
                "lamp https://e.org/1.jpg, mug /pictures/no-picture.svg hidden"
            },
            {
                "WooCommerce: variations have rows, and ids are those of the other shop",
                "ID,Type,Name,Published,Images,Parent\n1,variable,{0} shirt,1,\"https://e.org/1.jpg, https://e.org/2.jpg\",\n2,variation,{0} shirt - red,1,,x\n",
                "shirt https://e.org/1.jpg"
            },
            {
                "German, with a title above the table",
                "Meine Waren;;\n;;\nArtikelname;Preis;Bild\n{0} Löffel;12,50;/a.jpg\n",
                "Löffel /a.jpg"
            },
            { "names and prices only", "Product\tPrice\n{0} cup\t5\n", "cup /pictures/no-picture.svg" },
        };

    [Theory]
    [MemberData(nameof(ForeignFiles))]
    public async Task Files_of_other_programs_are_understood(string program, string file, string expected)
    {
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        var text = file.Replace("{0}", _word, StringComparison.Ordinal);

        await ImportSteps.ImportAsync(visitor, Encoding.UTF8.GetBytes(text));
        await ImportSteps.ImportAsync(visitor, ToWorkbook(text.Replace(_word, _word + "x", StringComparison.Ordinal)));

        Assert.True(expected == await ReadAsync(_word + " "), program);
        Assert.True(expected == await ReadAsync(_word + "x "), program + ", as a workbook");
    }

    [Fact]
    public async Task The_user_can_choose_other_columns()
    {
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        var page = await ImportSteps.PreviewAsync(visitor, $"Ware,Foto,Gewicht\n{_word} lamp,/l.jpg,3\n");
        Assert.Contains("Choose the column with the titles.", page, StringComparison.Ordinal);
        Assert.Contains("2 columns are ignored", page, StringComparison.Ordinal);
        (string, string)[] form = [("previewed", ImportSteps.Previewed(page)), ("meaning-0", "title"), ("meaning-2", "unused")];

        using var preview = await visitor.PostAsync(ImportSteps.Import + "?handler=Columns", form);
        Assert.Contains("Import 1 product", await preview.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        Assert.Equal("", await ReadAsync(_word));
        using var imported = await visitor.PostAsync(ImportSteps.Import, [.. form, ("apply", "true")]);

        Assert.Equal("lamp /l.jpg", await ReadAsync(_word + " "));
    }

    [Theory]
    [InlineData("PK\u0003\u0004 damaged", "damaged")]
    [InlineData("\u00d0\u00cf\u0011\u00e0", "Excel Workbook (.xlsx)")]
    public async Task A_file_that_cannot_be_read_is_rejected_with_instructions(string file, string expected)
    {
        using var visitor = await dashboard.VisitAsSuperuserAsync();

        Assert.Contains(expected, await ImportSteps.PreviewAsync(visitor, Encoding.Latin1.GetBytes(file)), StringComparison.Ordinal);
    }

    /// <summary>Creates a workbook with a summary in front, as Numbers does.</summary>
    private static byte[] ToWorkbook(string text)
    {
        var separator =
            text.Contains('\t', StringComparison.Ordinal) ? '\t'
            : text.Contains(';', StringComparison.Ordinal) ? ';'
            : ',';
        var rows = text.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => Cell().Matches(line.Replace(separator, '\t')))
            .Select(cells =>
                cells
                    .Select((cell, column) => (cell, column))
                    .ToDictionary(c => $"{c.column}", c => (object)c.cell.Value.Trim('"').Replace("\t ", ", ", StringComparison.Ordinal))
            );
        using var file = new MemoryStream();
        file.SaveAs(
            new Dictionary<string, object>
            {
                ["Summary"] = new[] { new Dictionary<string, object> { ["0"] = "This document was exported from Numbers." } },
                ["Sheet 1"] = rows.ToList(),
            },
            printHeader: false
        );
        return file.ToArray();
    }

    private async Task<string> ReadAsync(string start)
    {
        var products = await dashboard.QueryAsync(db =>
            Task.FromResult(db.Products.Where(product => product.Title.StartsWith(start)).OrderBy(product => product.Id).ToList())
        );
        return string.Join(
            ", ",
            products.Select(product => $"{product.Title[start.Length..]} {product.Image}{(product.IsHidden ? " hidden" : "")}")
        );
    }

    [GeneratedRegex("(?<=^|\t)(\"[^\"]*\"|[^\t]*)(?=\t|$)")]
    private static partial Regex Cell();
}

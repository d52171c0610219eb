using System.Text;
using Admin.Data.Products;
using CsCheck;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Validation;
using Microsoft.Extensions.DependencyInjection;
using MiniExcelLibs;
using ProductPlatform.Testing;
using ProductPlatform.Tests.Fixtures;

namespace ProductPlatform.Tests.Spreadsheets;

[Collection(DashboardTests.Name)]
public sealed class ExportTests(DashboardFixture dashboard)
{
    private readonly string _word = Guid.NewGuid().ToString("N");

    [Theory]
    [InlineData("csv")]
    [InlineData("xlsx")]
    public async Task Export_then_import_changes_nothing(string format)
    {
        var pieces = "'~\"~,~;~|~\t~\r~\n~ ~=~-~+~@~<~&~\\~\u0001~\u001F~\u00A0~\uFEFF~\uFFFF~😀~é~007~1e5~#N/A~_x0041_~_x0041~Total~title";
        var texts = Gen.OneOf<string>(pieces.Split('~')).Array[0, 5].Select(parts => string.Concat(parts));
        var drafts = Gen.Select(
            texts,
            texts,
            texts,
            Gen.ULong[0, 5_000_000_000],
            Gen.Bool,
            (start, end, image, likes, isHidden) =>
                new ProductDraft(
                    null,
                    new($"{start} {_word} {end}", image)
                    {
                        Details = new()
                        {
                            Description = $"<p>{start}{end}.",
                            Price = likes % 100_000 / 1000m,
                            Sku = $"={likes}{_word}",
                            Category = $"a > {start}, b",
                        },
                    },
                    likes
                )
                {
                    IsHidden = isHidden,
                }
        );
        await AddAsync(drafts.Array[300].Generate(new PCG(1, 1), null, out _));
        using var visitor = await dashboard.VisitAsSuperuserAsync();

        var page = await ImportSteps.ImportAsync(visitor, await ExportAsync(visitor, format));

        Assert.Contains("300 unchanged.", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_workbook_without_products_has_its_header()
    {
        using var visitor = await dashboard.VisitAsSuperuserAsync();

        var rows = MiniExcel.Query(new MemoryStream(await ExportAsync(visitor, "xlsx"))).Cast<IDictionary<string, object>>();

        Assert.Equal(
            ["id", "title", "image", "likes", "visible", "description", "price", "link", "sku", "category"],
            Assert.Single(rows).Values.Cast<string>().Take(10)
        );
    }

    [Fact]
    public async Task A_workbook_is_valid_and_contains_emoji_as_characters()
    {
        await AddAsync(new ProductDraft(null, new($"Mug 😀 {_word}", "/i"), 0));
        using var visitor = await dashboard.VisitAsSuperuserAsync();

        using var book = SpreadsheetDocument.Open(new MemoryStream(await ExportAsync(visitor, "xlsx")), isEditable: false);

        Assert.Empty(new OpenXmlValidator().Validate(book).Select(error => error.Description));
        Assert.Contains("Mug 😀", book.WorkbookPart!.WorksheetParts.Single().Worksheet!.InnerText, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_CSV_file_marks_hidden_products_and_the_preview_says_when_they_become_visible()
    {
        await AddAsync(new ProductDraft(null, new(_word, "/i"), 0) { IsHidden = true });
        using var visitor = await dashboard.VisitAsSuperuserAsync();

        var text = Encoding.UTF8.GetString(await ExportAsync(visitor, "csv"));

        Assert.EndsWith(",/i,0,False\r\n", text, StringComparison.Ordinal);
        var page = await ImportSteps.PreviewAsync(visitor, text.Replace("False", "yes", StringComparison.Ordinal));
        Assert.Contains("Becomes visible", page, StringComparison.Ordinal);
    }

    private Task<byte[]> ExportAsync(Visitor visitor, string format) =>
        visitor.Http.GetByteArrayAsync($"/admin/products/export?format={format}&q={_word}");

    private Task AddAsync(params ProductDraft[] drafts) =>
        dashboard.WithAsync(services => services.GetRequiredService<ProductBatches>().ImportAsync(drafts, "seed", CancellationToken.None));
}

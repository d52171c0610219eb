using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Admin.Data.Products;
using Admin.Importing.Fields;
using AngleSharp.Html.Parser;
using CsCheck;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Validation;
using Microsoft.Extensions.DependencyInjection;
using MiniExcelLibs;
using ProductPlatform.Catalogue;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Spreadsheets;

public sealed class ExportTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private const string Basic = "id,title,image,likes";
    private const string Released = $"{Basic},visible,description,price,link,sku,category,gallery,soldOut,featured,formerPrice,reserved";

    private static readonly string Plain = string.Concat(ProductField.Plain.Select(field => $",{field.Name}"));

    private readonly string _word = Guid.NewGuid().ToString("N");

    [Theory]
    [InlineData("csv")]
    [InlineData("xlsx")]
    public async Task Export_then_import_changes_nothing(string format)
    {
        var pieces = "'~\"~,~;~|~\t~\r~\n~ ~=~-~+~@~<~&~\\~\u0001~\u001F~\u00A0~\uFEFF~\uFFFF~😀~é~007~1e5~#N/A~_x0041_~_x0041~Total~title";
        var texts = Gen.OneOf<string>(pieces.Split('~')).Array[0, 5].Select(parts => string.Concat(parts));
        var drafts = Gen.Select(texts, texts, texts, Gen.ULong[0, 5_000_000_000], Gen.Bool, (start, end, image, likes, isHidden) =>
            new ImportedProduct(
                null,
                new($"{start} {_word} {end}", image)
                {
                    Details = new()
                    {
                        Description = $"<p>{start}{end}.",
                        Price = likes % 100_000 / 1000m,
                        Sku = $"={likes}{_word}",
                        Category = $"a > {start}, b",
                        Attributes = ProductAttributes.Empty.With($"Size;={likes % 3}", "007", $"={likes}"),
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
    public async Task An_export_ends_with_the_attributes_of_its_products_unless_no_import_could_read_them()
    {
        ImportedProduct Create(string title, params IEnumerable<string> names) =>
            new(
                null,
                new(title, "/i")
                {
                    Details = new() { Attributes = ProductAttributes.From(names.Select(name => new ProductAttribute(name, ["007"]))) },
                },
                0
            );
        await AddAsync(Create($"{_word} a", "Period", "Maker"), Create($"{_word} b", "Period"), Create("Other", "Weight"));
        using var visitor = await dashboard.VisitAsSuperuserAsync();

        var rows = MiniExcel.Query(new MemoryStream(await ExportAsync(visitor, "xlsx"))).Cast<IDictionary<string, object>>().ToList();
        await AddAsync([.. Enumerable.Range(0, 500).Chunk(25).Select(numbers => Create(_word, numbers.Select(number => $"n{number}")))]);
        using var refused = await visitor.Http.GetAsync($"/admin/products/export?format=csv&q={_word}");

        Assert.Equal<object>(["revision", "attribute:Maker", "attribute:Period"], rows[0].Values.TakeLast(3));
        Assert.Equal<object>(["007", "007"], rows[2].Values.TakeLast(2));
        Assert.Equal(HttpStatusCode.BadRequest, refused.StatusCode);
        Assert.Contains("Export fewer products", await refused.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        Assert.Contains(
            "revision",
            await visitor.Http.GetStringAsync("/admin/products/export?format=csv&state=deleted"),
            StringComparison.Ordinal
        );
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
        await AddAsync(new ImportedProduct(null, new($"Mug 😀 {_word}", "/i"), 0));
        using var visitor = await dashboard.VisitAsSuperuserAsync();

        using var book = SpreadsheetDocument.Open(new MemoryStream(await ExportAsync(visitor, "xlsx")), isEditable: false);

        Assert.Empty(new OpenXmlValidator().Validate(book).Select(error => error.Description));
        Assert.Contains("Mug 😀", book.WorkbookPart!.WorksheetParts.Single().Worksheet!.InnerText, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_CSV_file_marks_hidden_products_and_the_preview_says_when_they_become_visible()
    {
        await AddAsync(new ImportedProduct(null, new(_word, "/i"), 0) { IsHidden = true });
        using var visitor = await dashboard.VisitAsSuperuserAsync();

        var text = Encoding.UTF8.GetString(await ExportAsync(visitor, "csv"));

        Assert.Contains($",/i,0,False,,,,,,,False,,,False{new string(',', ProductField.Plain.Count)},r1-", text, StringComparison.Ordinal);
        var page = await ImportSteps.PreviewAsync(visitor, text.Replace("0,False", "0,yes", StringComparison.Ordinal));
        Assert.Contains("Becomes visible", page, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("csv")]
    [InlineData("xlsx")]
    [InlineData("json")]
    public async Task An_export_has_all_columns_unless_the_basic_ones_are_chosen(string format)
    {
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        await AddAsync(new ImportedProduct(null, new(_word, "/i"), 0));
        Assert.Equal([GetAll(format), GetAll(format), Basic], await ReadColumnsAsync());

        await AddAsync(new ImportedProduct(null, new($"{_word} 2", "/i") { Details = new() { Price = 5 } }, 0) { IsHidden = true });
        Assert.Equal([GetAll(format), GetAll(format), Basic], await ReadColumnsAsync());

        async Task<List<string>> ReadColumnsAsync()
        {
            List<string> headers = [];
            foreach (var argument in (string[])["", "&columns=all", "&columns=basic"])
                headers.Add(string.Join(',', GetColumns(format, await ExportAsync(visitor, format, argument))));
            return headers;
        }
    }

    [Fact]
    public async Task Unknown_columns_are_an_error_that_names_the_choices()
    {
        using var visitor = await dashboard.VisitAsSuperuserAsync();

        using var response = await visitor.GetAsync("/admin/products/export?format=csv&columns=title");

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Contains("Use all or basic", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_buttons_of_the_list_export_all_columns()
    {
        await AddAsync(new ImportedProduct(null, new(_word, "/i"), 0));
        using var visitor = await dashboard.VisitAsSuperuserAsync();

        var page = new HtmlParser().ParseDocument(await visitor.ReadAsync($"/admin/products?q={_word}"));

        foreach (var format in (string[])["csv", "xlsx", "json"])
        {
            var address = page.QuerySelector($"a[href*='format={format}']")!.GetAttribute("href");
            Assert.Equal(GetAll(format).Split(','), GetColumns(format, await visitor.Http.GetByteArrayAsync(address)));
        }
    }

    /// <summary>Only a table can be imported, so JSON has no revision.</summary>
    private static string GetAll(string format) => format == "json" ? $"{Released},attributes{Plain}" : $"{Released}{Plain},revision";

    /// <summary>In JSON, these are the members of the first product and of its details.</summary>
    private static IEnumerable<string> GetColumns(string format, byte[] file) =>
        format switch
        {
            "csv" => new StreamReader(new MemoryStream(file)).ReadLine()!.Split(','),
            "xlsx" => MiniExcel.Query(new MemoryStream(file)).Cast<IDictionary<string, object>>().First().Values.Cast<string>(),
            _ => JsonNode.Parse(file)![0]!
                .AsObject()
                .SelectMany(member => member.Value is JsonObject details ? details.Select(detail => detail.Key) : [member.Key]),
        };

    private Task<byte[]> ExportAsync(Visitor visitor, string format, string arguments = "") =>
        visitor.Http.GetByteArrayAsync($"/admin/products/export?format={format}&q={_word}{arguments}");

    private Task AddAsync(params ImportedProduct[] drafts) =>
        dashboard.WithAsync(services => services.GetRequiredService<ProductImporter>().ImportAsync(drafts, "seed", CancellationToken.None));
}

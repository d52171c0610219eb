using System.Globalization;
using Admin.Data.Products;
using Admin.Importing.Fields;
using Admin.Importing.Planning;
using Admin.Importing.Spreadsheets;
using CsCheck;
using ProductPlatform.Catalogue;

namespace ProductPlatform.UnitTests.Spreadsheets;

/// <summary>Tests exports in which the user has deleted and moved columns.</summary>
public sealed class ExportSubsetTests
{
    private static readonly ProductField[] Keys = [ProductField.Id, ProductField.Sku, ProductField.Title];

    private static readonly Gen<string> Texts = Gen.OneOf<string>(
            @"'~""~,~;~|~ ~=~-~+~@~ > ~/~\n~<p>~</p>~&amp;~[vc_row]~😀~é~007~1E+5~#N/A~Total~https://a.example/"
                .Split('~')
                .Append("\n- ")
                .ToArray()
        )
        .Array[0, 4]
        .Select(parts => string.Concat(parts));

    [Theory]
    [InlineData("csv")]
    [InlineData("xlsx")]
    public async Task Any_columns_that_identify_the_rows_change_nothing(string format)
    {
        var random = new PCG(1, 51);
        for (var run = 0; run < 150; run++)
        {
            var products = CreateProducts(random);
            var key = Keys[run % Keys.Length];
            var fields = Shuffle(ProductField.All.Where(field => field == key || random.Next(2) == 0), random);

            var plan = Plans.Create(await ExportAsync(format, products, fields), products);

            var lines = plan.Lines.Select(line => (line.Outcome, line.After.Id, Notes: string.Concat(line.Errors.Concat(line.Warnings))));
            Assert.True(
                lines.SequenceEqual(products.Select(product => (RowOutcome.Unchanged, (int?)product.Id, ""))),
                $"Run {run}, {string.Join(',', fields.Select(field => field.Name))}: {string.Join(", ", lines)}"
            );
        }
    }

    [Fact]
    public async Task An_export_without_IDs_copies_its_products_to_another_shop()
    {
        var random = new PCG(2, 51);
        for (var run = 0; run < 50; run++)
        {
            var products = CreateProducts(random);

            var plan = Plans.Create(await ExportAsync("csv", products, Shuffle(ProductField.All.Skip(1), random)));

            Assert.Equal(products.Select(product => product.Content), plan.Products.Select(draft => draft.Content));
        }
    }

    [Theory]
    [InlineData("id|title|sku\n1|Bench|B-2", "B-2", 5)]
    [InlineData("id|price\n1|7", "B-1", 7)]
    [InlineData("price|id|sku|title\n|1|B-1|Stool", "B-1", null)]
    public void An_edited_part_of_an_export_changes_the_product_with_the_ID(string table, string sku, int? price)
    {
        var draft = Assert.Single(Tables.Plan(table, Tables.Stored(1, "Bench", "B-1", 5)).Products);

        Assert.Equal((1, sku, price), (draft.Id, draft.Content.Details.Sku, draft.Content.Details.Price));
    }

    [Fact]
    public void IDs_whose_products_differ_are_not_used_and_the_preview_says_so()
    {
        var plan = Tables.Plan("id|title|price\n1|Chair|5", Tables.Stored(1, "Bench"));

        Assert.Equal("Added Chair", plan.Describe());
        Assert.StartsWith("The IDs aren’t used", Assert.Single(plan.Warnings), StringComparison.Ordinal);
    }

    private static ProductField[] Shuffle(IEnumerable<ProductField> fields, PCG random) => [.. fields.OrderBy(_ => random.Next())];

    private static Product[] CreateProducts(PCG random)
    {
        string Text() => Texts.Generate(random, null, out _);
        // A cell with only #N/A is a failed formula.
        string? Optional(string text) => random.Next(4) == 0 || text.Trim() == "#N/A" ? null : TextRule.Clean(text);

        return
        [
            .. Enumerable
                .Range(1, 4)
                .Select(id => new Product
                {
                    Id = id,
                    Title = $"{Text()} mug {id} {Text()}".Trim(),
                    Image = $"/{id},-{random.Next(9)}.jpg",
                    Likes = random.Next(2000),
                    HiddenAt = random.Next(3) == 0 ? DateTime.UnixEpoch : null,
                    Description = Optional(Text() + Text()),
                    Price = random.Next(4) == 0 ? null : random.Next(2_000_000) / 1000m,
                    Link = Optional($"https://example.org/{id},-a?b&amp;c"),
                    Sku = $"{Text()}s{id}".Trim(),
                    Category = Optional(Text()),
                    GalleryJson = random.Next(2) == 0 ? null : $"[\"/{id},-a.jpg\",\"https://example.org/b, c.jpg\"]",
                    SoldOut = random.Next(2) == 0,
                    Featured = random.Next(2) == 0 ? null : (int)random.Next(12) + 1,
                }),
        ];
    }

    private static async Task<byte[]> ExportAsync(string format, Product[] products, ProductField[] fields)
    {
        var rows = products
            .Select(product => Array.ConvertAll(fields, field => field.Export(product.ToSnapshot())))
            .Prepend([.. fields.Select(field => field.Name)]);
        using var file = new MemoryStream();
        if (format == "xlsx")
        {
            await WorkbookWriter.WriteAsync(file, "products", rows.ToAsyncEnumerable(), CancellationToken.None);
            return file.ToArray();
        }

        await using (var writer = Csv.CreateWriter(file))
        {
            foreach (var row in rows)
                await writer.WriteRowAsync(row.Select(ToText), CancellationToken.None);
        }

        return file.ToArray();

        static string ToText(object value) =>
            value is decimal price ? PriceText.Format(price) : Convert.ToString(value, CultureInfo.InvariantCulture)!;
    }
}

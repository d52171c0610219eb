using Admin.Importing.Formats;
using Admin.Importing.Planning;
using Admin.Importing.Spreadsheets;
using CsCheck;
using ProductPlatform.Catalogue;

namespace ProductPlatform.UnitTests.Spreadsheets;

/// <summary>Exports products with attributes, and imports the file.</summary>
public sealed class AttributeExportTests
{
    private static readonly Gen<string> Texts = Gen.OneOf<string>(
            @"'~""~,~;~|~ ~=~-~+~@~\,~\n~<p>~&amp;~😀~é~007~1E+5~TRUE~draft~sold~0~3/9/2026~_x0041_~(~Total".Split('~')
        )
        .Array[1, 4]
        .Select(parts => string.Concat(parts));

    /// <summary>Many of these headings would have another meaning without the prefix.</summary>
    private static readonly Gen<string> Names = Gen.OneOf(
        Texts.Select(text => $"{text}x".ToLowerInvariant()),
        Gen.OneOf<string>(
            "Price,Sale price,Discount,Currency,Stock,Sold out,Visible,Title,Image 2,Type,Sale ends,Track inventory,Reason".Split(',')
        )
    );

    private static readonly Gen<ProductSnapshot[]> Catalogues = Gen.Select(Names, Texts.Array[1, 3], (name, values) =>
            new ProductAttribute(name, values)
        )
        .Array[0, 6]
        .Array[1, 5]
        .Select(products => products.Select((attributes, index) => Create(index + 1, ProductAttributes.From(attributes))).ToArray());

    [Theory]
    [InlineData("csv")]
    [InlineData("xlsx")]
    public async Task An_export_changes_nothing_here_and_gives_another_shop_the_same_products(string format)
    {
        var random = new PCG(1, 122);
        for (var run = 0; run < 150; run++)
        {
            var products = Catalogues.Generate(random, null, out _);
            var file = await ExportAsync(format, products);

            var here = Plans.Create(file, new KnownProducts(products), Plans.Preview);
            var elsewhere = Plans.Create(file, new KnownProducts([]), Plans.Preview);

            Assert.Equal(products.Select(_ => (RowOutcome.Unchanged, 0)), here.Lines.Select(line => (line.Outcome, line.Warnings.Count)));
            Assert.Empty(here.Questions.Select(question => question.Text).Concat(here.Warnings));
            // A workbook can be a saved CSV file, so an import takes the apostrophe before a formula for a guard.
            var values = products.SelectMany(product => product.Content.Details.Attributes, (_, attribute) => attribute.Values[0]);
            if (format == "csv" || !values.Any(value => value is ['\'', '=' or '+' or '-' or '@', ..]))
                Assert.Equal(products.Select(product => product.Content), elsewhere.Products.Select(draft => draft.Content));
        }
    }

    [Fact]
    public async Task An_edited_attribute_leaves_the_names_that_have_changed_in_the_shop_since()
    {
        var exported = ProductAttributes.Empty.With("Material", "Teak").With("Period", "1960s").With("Maker", "Hansen");
        var now = Create(1, exported.With("Period", "1950s").With("Maker").With("Width", "80 cm"), version: 2);
        var known = new KnownProducts([now]) { Earlier = new Dictionary<int, ExportedState> { [1] = new(Create(1, exported)) } };

        var plan = Plans.Create(await ExportAsync("csv", [Create(1, exported.With("Material", "Oak", "Brass"))]), known, Plans.Preview);

        Assert.Equal(
            """{"Material":["Oak","Brass"],"Period":["1950s"],"Width":["80 cm"]}""",
            Assert.Single(plan.Products).ApplyTo(now.Content).Details.Attributes.ToString()
        );
    }

    [Fact]
    public async Task The_columns_have_the_order_of_the_shop_and_the_usual_spelling()
    {
        string[] names = ["Width", "material", "Material", "Period", "Material", "Age"];
        var shop = ShopIdentity.Default with { Attributes = [new("period"), new("Unused"), new("Width")] };

        var columns = await FindColumnsAsync(names.Select(name => Create(1, ProductAttributes.Empty.With(name, "x"))), shop);

        Assert.Equal(
            ["revision", "attribute:Period", "attribute:Width", "attribute:Age", "attribute:Material"],
            columns.GetHeadings().TakeLast(5)
        );
    }

    [Theory]
    [InlineData("csv")]
    [InlineData("xlsx")]
    public async Task The_widest_export_can_be_imported(string format)
    {
        ProductSnapshot[] CreateWith(int names) =>
            [
                .. Enumerable
                    .Range(0, names)
                    .Select(number => new ProductAttribute($"n{number}", ["v"]))
                    .Chunk(AttributeRules.MaxNames)
                    .Select((attributes, index) => Create(index + 1, ProductAttributes.From(attributes))),
            ];
        var products = CreateWith(ExportColumns.MaxAttributes);

        var plan = Plans.Create(await ExportAsync(format, products), new KnownProducts([]), Plans.Preview);

        Assert.Equal(products.Select(product => product.Content), plan.Products.Select(draft => draft.Content));
        Assert.True((await FindColumnsAsync(products, ShopIdentity.Default)).CanBeImported);
        Assert.False((await FindColumnsAsync(CreateWith(ExportColumns.MaxAttributes + 1), ShopIdentity.Default)).CanBeImported);
    }

    private static ProductSnapshot Create(int id, ProductAttributes attributes, long version = 1) =>
        new(
            id,
            new($"Desk {id}", $"/{id}.jpg")
            {
                Details = new() { Price = 10 * id, Attributes = attributes },
            },
            isHidden: false,
            likes: 0
        )
        {
            Version = version,
            CreatedAt = DateTime.UnixEpoch,
        };

    private static Task<ExportColumns> FindColumnsAsync(IEnumerable<ProductSnapshot> products, ShopIdentity shop) =>
        ExportColumns.FindAsync(
            products.Select(product => product.Content.Details.Attributes).ToAsyncEnumerable(),
            shop,
            CancellationToken.None
        );

    private static async Task<byte[]> ExportAsync(string format, ProductSnapshot[] products)
    {
        var columns = await FindColumnsAsync(products, ShopIdentity.Default);
        using var file = new MemoryStream();
        if (format == "csv")
        {
            await Csv.WriteAsync(
                file,
                columns.GetHeadings(),
                products.Select(columns.GetTexts).ToAsyncEnumerable(),
                CancellationToken.None
            );
        }
        else
        {
            var rows = products.Select(columns.GetCells).Prepend([.. columns.GetHeadings()]);
            await WorkbookWriter.WriteAsync(file, "products", rows.ToAsyncEnumerable(), CancellationToken.None);
        }

        return file.ToArray();
    }
}

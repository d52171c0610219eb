using Admin.Data.Products;
using Admin.Importing.Planning;
using CsCheck;

namespace ProductPlatform.UnitTests.Spreadsheets;

public sealed class ImportPlanTests
{
    private static readonly Product[] Stored =
    [
        new()
        {
            Id = 1,
            Title = "Mug",
            Image = "/red",
        },
        new()
        {
            Id = 2,
            Title = "Mug",
            Image = "/blue",
        },
        new()
        {
            Id = 3,
            Title = "Lamp",
            Image = "/lamp",
        },
    ];

    [Theory]
    [InlineData("Name:\tSpring list\nDate:\tMay\n\nTitle\tPrice\nMug\t3", "Skipped Name:, Skipped Date:, Added Mug")]
    [InlineData("Title\tLikes\nMug\t3\n   \nTitle\tLikes\nTotal\t3\n```", "Added Mug, Skipped Title, Skipped Total, Skipped ```")]
    [InlineData("Title (required)\tPicture\nTotal\t/toothpaste", "Added Total")]
    [InlineData("Title\tURL handle\nShirt\ta\nCap\tb\n\ta\nCap\tb", "Added Shirt, Added Cap, Variant Shirt, Variant Cap")]
    [InlineData("Typ\tName\tÜbergeordnetes Produkt\nvariable\tHut\t\nvariation, virtual\tHut S\tid:1", "Added Hut, Variant Hut S")]
    [InlineData("Type\tName\nImage\tSunset", "Added Sunset")]
    public void Products_are_told_from_other_rows(string text, string expected) =>
        Assert.Equal(expected, Plans.CreateBoth(text).Describe());

    [Fact]
    public void The_picture_of_a_product_is_preferred_to_that_of_its_variant() =>
        Assert.Equal("/p", Plans.CreateBoth("Title\tVariant image URL\tProduct image URL\nMug\t/v\t/p").Products.Single().Content.Image);

    [Theory]
    [InlineData("Published\tStatus", "TRUE\tactive", false, 0)]
    [InlineData("Published\tStatus", "FALSE\tactive", true, 0)]
    [InlineData("Published on online store\tStatus", "FALSE\tactive", true, 0)]
    [InlineData("Published\tVisibility in catalog", "1\thidden", true, 0)]
    [InlineData("Published", "'-1", true, 0)]
    [InlineData("Status", "inactive", true, 0)]
    [InlineData("Status", "pending", true, 0)]
    [InlineData("Visible", "N", true, 0)]
    [InlineData("Im Shop sichtbar", "nein", true, 0)]
    [InlineData("Visible", "soon", true, 1)]
    [InlineData("Visible", "?", true, 1)]
    [InlineData("Visible", "", null, 0)]
    public void Any_column_or_an_unknown_value_hides_a_product(string columns, string values, bool? isHidden, int warnings)
    {
        var line = Assert.Single(Plans.CreateBoth($"Title\t{columns}\nMug\t{values}").Lines);

        Assert.Equal((isHidden, warnings), (line.After.IsHidden, line.Warnings.Count));
    }

    [Theory]
    [InlineData("1,250", 1250, 0)]
    [InlineData("1.250", 1250, 0)]
    [InlineData("1\u202F250", 1250, 0)]
    [InlineData("1.250,00", 1250, 0)]
    [InlineData("1.2E+01", 12, 0)]
    [InlineData("12,0", 12, 0)]
    [InlineData("2.000", 2000, 1)]
    public void Likes_can_be_written_as_in_any_region(string text, int likes, int warnings)
    {
        var line = Assert.Single(Plans.CreateBoth($"Title\tLikes\nMug\t{text}").Lines);

        Assert.Equal(((ulong)likes, warnings), (line.After.InitialLikes, line.Warnings.Count));
    }

    [Theory]
    [InlineData("id\ttitle\timage\tlikes\tnotes\n3\tLight\t/new\t0\tchecked", "Changed Light #3")]
    [InlineData("ID\tName\tPhoto\n2\tMug\t/new\n3\tLight\t/lamp", "Changed Mug #2, Changed Light #3")]
    [InlineData("ID\tName\n1\tChair\n2\tLamp", "Added Chair, Unchanged Lamp #3")]
    [InlineData("Title\tPhoto\nMug\t/new\nMug\t/red\nMug\t/third", "Added Mug, Unchanged Mug #1, Added Mug")]
    public void Existing_products_are_recognized(string text, string expected) =>
        Assert.Equal(expected, Plans.CreateBoth(text, Stored).Describe());

    [Fact]
    public void Every_row_is_accounted_for()
    {
        var cells = Gen.OneOf<string>("", "", "", " ", "1", "3", "Mug", "Lamp", "/red", "Total", "---", "no", "variation", "😀");
        var rows = cells.Array[4].Select(row => string.Join('\t', row));
        var headers = Gen.OneOf<string>("id\ttitle\timage\tvisible", "Handle\tTitle\tImage Src\tStatus", "ID\tType\tName\tLikes");
        var files = Gen.Select(rows.Array[0, 3], headers, rows.Array[3, 70], Gen.Enum<ExistingProducts>());
        var random = new PCG(1, 1);
        HashSet<RowOutcome> outcomes = [];
        for (var run = 0; run < 100; run++)
        {
            var (above, header, below, existing) = files.Generate(random, null, out _);
            string[] lines = [.. above, header, .. below];

            var plan = Plans.CreateBoth(string.Join('\n', lines), Stored, existing);

            var filled = lines.Index().Where(line => line.Item != header && !string.IsNullOrWhiteSpace(line.Item));
            Assert.Equal(filled.Select(line => line.Index + 1), plan.Lines.Select(line => line.Number));
            Assert.All(plan.Lines, line =>
                Assert.True(line.IsImported || line.Outcome == RowOutcome.Variant || line.Reason is not null || line.Errors.Count > 0)
            );
            Assert.Distinct(plan.Products.Select(draft => draft.Id).OfType<int>());
            outcomes.UnionWith(plan.Lines.Select(line => line.Outcome));
        }

        Assert.Equal(Enum.GetValues<RowOutcome>().Except([RowOutcome.Omitted]), outcomes.Order());
    }
}

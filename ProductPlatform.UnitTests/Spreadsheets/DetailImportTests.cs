using Admin.Data.Products;
using Admin.Importing.Descriptions;
using Admin.Importing.Planning;

namespace ProductPlatform.UnitTests.Spreadsheets;

public sealed class DetailImportTests
{
    private const string Shopify = """
        Handle|Title|Body (HTML)|Product Category|Type|Variant SKU|Variant Price|Image Src
        mug|Mug|<p>Tea &amp; coffee</p>|Home > Drinkware|Cups|M-1|9.50|/a
        mug|||||||/b
        shirt|Shirt||Apparel > Shirts||S-small|20|/c
        shirt|||||S-large|22|/d
        pot|Pot|||||5|/e
        """;

    private static readonly Product[] Stored =
    [
        new()
        {
            Id = 1,
            Title = "Mug",
            Image = "/a",
            Sku = "M-1",
            Price = 3,
        },
    ];

    [Fact]
    public void A_Shopify_product_without_one_SKU_gets_its_handle()
    {
        var details = Plan(Shopify).Products.Select(draft => draft.Content.Details).ToList();

        Assert.Equal(["M-1", "shirt", "pot"], details.Select(product => product.Sku));
        Assert.Equal(["Cups", "Shirts", null], details.Select(product => product.Category));
        Assert.Equal([9.5m, 20m, 5m], details.Select(product => product.Price));
        Assert.Equal("Tea & coffee", details[0].Description);
    }

    [Fact]
    public void A_second_import_changes_nothing()
    {
        var stored = Plan(Shopify).Products.Select((draft, index) => new Product { Id = index + 1, Content = draft.Content });

        Assert.Equal(3, Plan(Shopify, [.. stored]).Count(RowOutcome.Unchanged));
    }

    [Fact]
    public void A_WooCommerce_product_gets_its_first_category_and_the_price_of_its_first_variant()
    {
        var plan = Plan(
            """
            ID|Type|SKU|Name|Short description|Description|Regular price|Categories|Parent|External URL
            7|variable|H|Hoodie|Short|Warm\n<b>and</b> soft||Clothing > Tops\, warm, Sale||https://example.com/h
            8|variation|H-1|Hoodie red|||45||H|
            """
        );

        Assert.Equal(
            new()
            {
                Description = "Warm\nand soft",
                Price = 45,
                Sku = "H",
                Category = "Tops, warm",
                Link = "https://example.com/h",
            },
            Assert.Single(plan.Products).Content.Details
        );
    }

    [Theory]
    [InlineData("Name|SKU\nCup|m-1", "Changed Cup #1")]
    [InlineData("Name|SKU\nMug|M-2", "Added Mug")]
    [InlineData("Name|SKU\nA|x\nB|X", "Added A, Added B")]
    [InlineData("Name|SKU\nA|x\nA|X", "Added A, Wrong A")]
    [InlineData("Name|SKU|Price\nMug|M-1|", "Unchanged Mug #1")]
    [InlineData("id|title|image|likes\n1|Mug|/a|0", "Unchanged Mug #1")]
    [InlineData("id|title|image|price|likes\n1|Mug|/a||0", "Changed Mug #1")]
    [InlineData("id|title|image|price\n1|Chair|/c|5", "Added Chair")]
    [InlineData("Handle|Title|Variant SKU\nmug|Cup|M-1\nmug||M-2", "Changed Cup #1, Variant Cup")]
    [InlineData("Handle|Title|Variant SKU|Image Src\nmug|Mug|M-9|/a", "Changed Mug #1")]
    [InlineData("id|title|image|visible|description|price|link\n1|Cup|/b|yes|d|3|https://a.example", "Changed Cup #1")]
    [InlineData("Name|Categories\nMug|Uncategorized", "Unchanged Mug #1")]
    [InlineData("Name|Short description|Description|Parent\nMug|Short||", "Changed Mug #1")]
    [InlineData("Name|Link\nA|javascript:alert(1)\nB|/b", "Added A, Added B")]
    public void A_SKU_identifies_a_product_and_only_an_export_removes_values(string text, string expected) =>
        Assert.Equal(expected, Plan(text, Stored).Describe());

    [Fact]
    public void A_price_list_without_titles_changes_only_the_prices_of_known_SKUs()
    {
        var plan = Plan(
            "SKU|Price\nm-1|19,90\nM-2|5\n|7",
            [
                .. Stored,
                new()
                {
                    Id = 2,
                    Title = "",
                    Image = "/b",
                },
            ]
        );

        Assert.False(plan.NeedsTitles);
        Assert.Equal([RowOutcome.Changed, RowOutcome.Wrong, RowOutcome.Wrong], plan.Lines.Select(line => line.Outcome));
        var changed = Assert.Single(plan.Products).Content;
        Assert.Equal(("Mug", "/a", 19.9m), (changed.Title, changed.Image, changed.Details.Price));
        Assert.StartsWith("A new product needs a title.", Assert.Single(plan.Lines[1].Errors), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Thing|SKU\nCup|M-2")]
    [InlineData("Thing|Price\nMug|5")]
    public void A_file_without_a_known_SKU_needs_titles(string text)
    {
        var plan = Plan(text, Stored);

        Assert.True(plan.NeedsTitles);
        Assert.Empty(plan.Products);
    }

    [Theory]
    [InlineData("<p>One\n two</p>\n<p>Three<br>four&nbsp;&lt;5</p>", "One two\n\nThree\nfour <5")]
    [InlineData("<b>A</b>\n<b>B</b>", "A\nB")]
    [InlineData("Has:<ul>\n<li>a</li>\n<li><b>b</b> c</li></ul>", "Has:\n\n• a\n• b c")]
    [InlineData("<style>p{}</style><script>if(a<b)'<p>x'</script><!-- c --><p title='>'>Text", "Text")]
    public void HTML_becomes_plain_text(string html, string expected) => Assert.Equal(expected, HtmlText.ToPlainText(html));

    [Fact]
    public void Plain_text_with_angle_brackets_stays() =>
        Assert.Equal("Size <M> & <S>", Plan("Name|Description\nA|Size <M> & <S>").Products.Single().Content.Details.Description);

    [Fact]
    public void An_invalid_optional_value_stops_a_program_unless_it_accepts_the_loss()
    {
        var plan = Plans.CreateBoth("Name\tPrice\tURL\tReference\nA\ton request\tmug\tx\nB\t5\t\tx");

        Assert.Equal([new() { Sku = "x" }, new() { Price = 5 }], plan.Products.Select(draft => draft.Content.Details));
        Assert.StartsWith("Line 2: URL", plan.FindObstacle(isSeen: false, skipsErrors: false), StringComparison.Ordinal);
        Assert.Null(plan.FindObstacle(isSeen: false, skipsErrors: true) ?? plan.FindObstacle(isSeen: true, skipsErrors: false));
    }

    private static ImportPlan Plan(string text, Product[]? stored = null) => Plans.CreateBoth(text.Replace('|', '\t'), stored);
}

using Admin.Data.Products;
using static ProductPlatform.UnitTests.Spreadsheets.Tables;

namespace ProductPlatform.UnitTests.Spreadsheets;

public sealed class StockImportTests
{
    private const string Shopify =
        "Handle|Title|Variant Price|Variant Inventory Tracker|Variant Inventory Qty|Variant Inventory Policy|Image Src\n";

    private const string WooCommerce = "ID|Type|Name|Published|In stock?|Stock|Backorders allowed?|Parent\n";

    [Theory]
    [InlineData("a|A|1|shopify|0|deny|/a", true)]
    [InlineData("a|A|1|shopify|-2|deny|/a", true)]
    [InlineData("a|A|1|shopify|3|deny|/a", false)]
    [InlineData("a|A|1||0|deny|/a", false)]
    [InlineData("a|A|1|shopify|0|continue|/a", false)]
    [InlineData("a|A|1|shopify|0|deny|/a\na||1|shopify|0|deny|", true)]
    [InlineData("a|A|1|shopify|0|deny|/a\na||1|shopify|1|deny|", false)]
    [InlineData("a|A|1|shopify|1|deny|/a\na||1|shopify|0|deny|", false)]
    [InlineData("a|A|1|shopify|0|deny|/a\na||1||0|deny|", false)]
    [InlineData("a|A|1|shopify|0|deny|/a\na||||||/b", true)]
    public void A_product_of_Shopify_is_sold_out_if_no_variant_can_be_bought(string rows, bool isSoldOut) =>
        AssertSoldOut(isSoldOut, Shopify + rows);

    [Theory]
    [InlineData("1|simple|A|1|0|0|0|", true)]
    [InlineData("1|simple|A|1|0||0|", true)]
    [InlineData("1|simple|A|1|1||0|", false)]
    [InlineData("1|simple|A|1|backorder|0|notify|", false)]
    [InlineData("1|simple|A|1|0|0|1|", false)]
    [InlineData("1|variable|A|1|1||0|\n2|variation|A - S|1|0|0|0|id:1", true)]
    [InlineData("1|variable|A|1|0||0|\n2|variation|A - S|1|0|0|0|id:1\n3|variation|A - M|1|1|parent|0|id:1", false)]
    [InlineData("1|variable|A|1|1||0|\n2|variation|A - S|1|0|0|0|id:1\n3|variation|A - M|0|1|4|0|id:1", true)]
    public void A_product_of_WooCommerce_is_sold_out_if_no_published_variation_can_be_bought(string rows, bool isSoldOut) =>
        AssertSoldOut(isSoldOut, WooCommerce + rows);

    [Theory]
    [InlineData("Title|Status\nA|Sold out", true)]
    [InlineData("Title|Status\nA|Available", false)]
    [InlineData("Title|Status|Quantity\nA|Sold|1", true)]
    [InlineData("Title|Status|Stock\nA|Active|0", true)]
    [InlineData("Title|Status|Stock\nA|Made to order|0", false)]
    [InlineData("Title|availability\nA|out_of_stock", true)]
    [InlineData("Title|availability\nA|https://schema.org/OutOfStock", true)]
    [InlineData("Title|availability\nA|preorder", false)]
    [InlineData("Title|In stock\nA|no", true)]
    [InlineData("Title|Out of stock\nA|yes", true)]
    [InlineData("Title|Sold out|Stock\nA|no|0", false)]
    [InlineData("Title|Sold\nA|12", false)]
    [InlineData("Titel|Lagerbestand\nA|0,00", true)]
    [InlineData("Title|Qty\nA|10 pcs", false)]
    [InlineData("Title|Stock\nA|", false)]
    [InlineData("Title|Manage stock|Stock\nA|no|0", false)]
    [InlineData("Title|Option|Stock\nA|S|0\n|M|2", false)]
    [InlineData("Title|Option|Stock\nA|S|0\n|M|0", true)]
    [InlineData("handleId|fieldType|name|inventory\np|Product|A|InStock\np|Variant||OutOfStock", true)]
    [InlineData("URL handle|Title|Inventory tracker|Inventory quantity|Continue selling when out of stock\na|A|shopify|0|TRUE", false)]
    public void Other_tables_say_it_with_words_or_quantities(string table, bool isSoldOut) => AssertSoldOut(isSoldOut, table);

    [Fact]
    public void A_status_below_the_first_rows_counts_too()
    {
        var rows = Enumerable.Range(1, 60).Select(number => $"Mug {number}|Active");

        var plan = Plan($"Title|Status\n{string.Join('\n', rows)}\nVase|Sold out");

        Assert.Equal("Vase", Assert.Single(plan.Products, draft => draft.Content.Display.SoldOut).Content.Title);
    }

    [Theory]
    [InlineData("Title|Stock\nA|2", false)]
    [InlineData("Title|Stock\nA|", true)]
    [InlineData("Title|Stock\nA|ask", true)]
    [InlineData("Title|Price\nA|2", true)]
    public void Only_a_known_stock_makes_a_product_available_again(string table, bool isSoldOut)
    {
        var line = Assert.Single(Plan(table, Arranged()).Lines);

        Assert.Equal(isSoldOut, line.After.Content.Display.SoldOut);
        Assert.Equal(table.EndsWith("ask", StringComparison.Ordinal), line.Warnings.Count == 1);
    }

    [Fact]
    public void A_tracked_stock_without_quantities_gets_a_warning() =>
        Assert.Contains(
            "has no quantities",
            Assert.Single(Plan("Handle|Title|Variant Inventory Tracker\na|A|shopify").Warnings),
            StringComparison.Ordinal
        );

    [Fact]
    public void The_user_can_choose_a_column_for_the_stock()
    {
        var plan = Plan("Title|Stock in Leeds\nA|2\nB|0", Choices(("column-soldOut", "1")));

        Assert.Equal([false, true], plan.Products.Select(draft => draft.Content.Display.SoldOut));
        Assert.Empty(plan.Warnings);
    }

    [Theory]
    [InlineData("1", null, 1)]
    [InlineData("1", 3, 3)]
    [InlineData("0", 3, null)]
    public void A_featured_product_of_WooCommerce_keeps_its_place(string cell, int? before, int? after)
    {
        var plan = Plan($"Type|Name|Is featured?\nsimple|A|{cell}", Arranged(before));

        Assert.Equal(after, Assert.Single(plan.Products).Content.Display.Featured);
    }

    private static Product Arranged(int? place = 3) =>
        new()
        {
            Id = 1,
            Title = "A",
            Image = "/1",
            Sku = "a",
            SoldOut = true,
            Featured = place,
            GalleryJson = """["/own"]""",
        };

    private static void AssertSoldOut(bool isSoldOut, string table)
    {
        var plan = Plan(table);

        Assert.Equal(isSoldOut, Assert.Single(plan.Products).Content.Display.SoldOut);
        Assert.Equal(0, plan.Warned + plan.Warnings.Count);
    }
}

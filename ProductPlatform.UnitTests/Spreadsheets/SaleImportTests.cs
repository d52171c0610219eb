using System.Globalization;
using Admin.Data.Products;
using CsCheck;
using ProductPlatform.Catalogue;
using ProductPlatform.Fixtures.Typing;
using static ProductPlatform.UnitTests.Spreadsheets.Tables;

namespace ProductPlatform.UnitTests.Spreadsheets;

public sealed class SaleImportTests
{
    private const string Shopify = "Handle|Title|Variant Price|Variant Compare At Price\n";
    private const string WooCommerce = "ID|Type|SKU|Name|Sale price|Regular price|Date sale price ends|Parent\n";

    [Theory]
    [InlineData(Shopify + "mug|Mug|8.00|12.00\nmug||9.00|14.00", "8 12")]
    [InlineData(Shopify + "mug|Mug|8.00|0.00", "8 ")]
    [InlineData(Shopify + "mug|Mug|8.00|8.00", "8 ")]
    [InlineData(WooCommerce + "1|simple|M|Mug|8|12||", "8 12")]
    [InlineData(WooCommerce + "1|simple|M|Mug||12||", "12 ")]
    [InlineData(WooCommerce + "1|simple|M|Mug|8|12|2020-01-01|", "12 ")]
    [InlineData(WooCommerce + "1|variable|M|Mug||||\n2|variation|M-1|Mug - red|8|12||M", "8 12")]
    [InlineData("Name|Preis|Streichpreis\nMug|8,50|12,00", "8.5 12")]
    [InlineData("name|price|discountMode|discountValue\nMug|20|PERCENT|25", "15 20")]
    [InlineData("name|price|discountMode|discountValue\nMug|20|AMOUNT|2.5", "17.5 20")]
    [InlineData("name|price|discountMode|discountValue\nMug|20|PERCENT|0", "20 ")]
    [InlineData("Name|Price|Discount\nMug|20|-10 %", "18 20")]
    public void A_reduced_product_gets_both_prices(string table, string prices) =>
        Assert.Equal(prices, Describe(Plan(table).SingleDetails()));

    [Theory]
    [InlineData("10")]
    [InlineData("100 %")]
    [InlineData("on request")]
    public void A_discount_that_is_not_clear_is_named(string discount)
    {
        var plan = Plan($"Name|Price|Discount\nMug|20|{discount}");

        Assert.Equal("20 ", Describe(plan.SingleDetails()));
        Assert.Contains("Discount", plan.FindObstacle(isSeen: false, skipsErrors: false), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("0%", "0.125")]
    [InlineData("0.0%", "0.125")]
    [InlineData("0\\%", "12.5")]
    public void A_percentage_of_a_workbook_counts_with_the_digits_that_its_format_hides(string format, string stored)
    {
        var row = $"<row>{TestWorkbook.TextCell("Mug")}<c><v>100</v></c><c s='1'><v>{stored}</v></c></row>";
        var file = new TestWorkbook { Format = format }
            .Add(TestWorkbook.Rows("Name\tPrice\tDiscount %") + row)
            .Build();

        Assert.Equal("87.5 100", Describe(Plans.Create(file).SingleDetails()));
    }

    [Theory]
    [InlineData("Former price")]
    [InlineData("Früherer Preis")]
    public void A_former_price_alone_keeps_the_price(string heading) =>
        Assert.Equal("4.45 9", Describe(Plan($"SKU|{heading}\nM|9.00", Stored(1, "Cup", "M", 4.45m)).SingleDetails()));

    [Fact]
    public void A_sale_ends_only_with_a_file_that_has_former_prices()
    {
        var reduced = new Product
        {
            Id = 1,
            Title = "Mug",
            Image = "/1",
            Sku = "M",
            Price = 8,
            FormerPrice = 12,
        };

        Assert.Equal("12 ", Describe(Plan(WooCommerce + "1|simple|M|Mug||12||", reduced).SingleDetails()));
        Assert.Equal("7 12", Describe(Plan("SKU|Price\nM|7", reduced).SingleDetails()));
    }

    [Fact]
    public void Importing_a_file_again_does_not_apply_its_discount_twice() =>
        Gen.Select(Gen.Int[100, 99_999], Gen.Int[1, 90], Gen.OneOf("Discount %|{0}", "Rabatt|{0} %", "Remise|-{0}%"))
            .ForAll(
                sample =>
                {
                    var (cents, percent, column) = sample;
                    var cells = string.Format(CultureInfo.InvariantCulture, column, percent).Split('|');
                    var table = string.Create(
                        CultureInfo.InvariantCulture,
                        $"SKU|Name|Price|{cells[0]}\nM|Mug|{cents / 100m:0.00}|{cells[1]}"
                    );
                    var first = Plan(table);

                    Assert.Equal(cents / 100m, first.SingleDetails().FindStruckPrice());
                    Assert.InRange(first.SingleDetails().Price!.Value - cents * (100 - percent) / 10_000m, -0.005m, 0.005m);
                    Assert.Equal(first.SingleDetails(), Plan(table, Save(first), Plans.Preview).SingleDetails());
                },
                count: 50
            );

    private static string Describe(ProductDetails details) =>
        string.Create(CultureInfo.InvariantCulture, $"{details.Price:0.##} {details.FormerPrice:0.##}");
}

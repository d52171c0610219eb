using Admin.Importing.Planning;
using CsCheck;
using ProductPlatform.Fixtures.Typing;
using static ProductPlatform.UnitTests.Spreadsheets.Tables;

namespace ProductPlatform.UnitTests.Spreadsheets;

public sealed class OtherProgramTests
{
    [Theory]
    [InlineData("Name|Price tax excluded|Show price (0 = No, 1 = Yes)\nMug|12|1")]
    [InlineData("Name|Unit price|Total price\nMug|12|120")]
    [InlineData("Name|Net price|Agreed price\nMug|12|0.00")]
    public void A_switch_a_total_or_an_unused_column_is_not_the_price(string table) => Assert.Equal(12, Plan(table).SingleDetails().Price);

    [Theory]
    [InlineData("2026-06-15 23:59:59", 8)]
    [InlineData("6/14/2026 23:59", 12)]
    [InlineData("14/06/2026", 12)]
    [InlineData("16/06/2026", 8)]
    [InlineData("1/7/2026", 12)]
    [InlineData("14.06.26", 12)]
    [InlineData("Easter", 12)]
    public void A_sale_price_needs_an_end_that_is_certainly_not_past(string end, int price) =>
        Assert.Equal(price, Plan($"Name|Price|Sale price|Sale ends\nMug|12|8|{end}").SingleDetails().Price);

    [Theory]
    [InlineData("0.00|", 12)]
    [InlineData("8|2020-01-01", 12)]
    [InlineData("8|", 8)]
    public void A_sale_price_follows_its_rules_also_without_the_regular_price(string cells, int price) =>
        Assert.Equal(price, Plan($"SKU|Sale price|Sale ends\nM|{cells}", Stored(1, "Mug", "M", 12)).SingleDetails().Price);

    [Fact]
    public void Sale_prices_of_zero_need_no_warning() => Assert.Empty(Plan("Name|Price|Sale price\nMug|12|0").Warnings);

    [Theory]
    [InlineData("Visible (0 = hidden)", "1", false)]
    [InlineData("Status [active/inactive]", "0", true)]
    [InlineData("Product Status", "draft", true)]
    public void A_remark_in_the_heading_does_not_reverse_a_state(string heading, string cell, bool isHidden) =>
        Assert.Equal(isHidden, Plan($"Name|{heading}\nMug|{cell}").Products.Single().IsHidden);

    [Fact]
    public void The_number_of_a_standard_category_is_no_name()
    {
        Assert.Null(Plan("Name|google_product_category\nMug|2169").SingleDetails().Category);
        Assert.Equal("2019", Plan("Name|Category\nRioja|2019").SingleDetails().Category);
    }

    [Fact]
    public void A_generated_key_is_no_SKU_and_still_finds_its_product()
    {
        var keys = Gen.Select(Gen.Guid, Gen.OneOf("D", "N"), Gen.OneOf("", "product_"), (id, format, prefix) =>
            prefix + id.ToString(format)
        );

        Gen.Select(keys, Gen.OneOf("handleId|name|sku", "handleId|name|price", "id|name|price"))
            .ForAll(
                file =>
                {
                    var (key, header) = file;
                    var first = Plan($"{header}\n{key}|Mug|");
                    var renamed = $"{header}\n{key}|Cup|";
                    Assert.Null(first.SingleDetails().Sku);
                    Assert.Equal("Changed Cup #1", Plan(renamed, Save(first), Plans.Preview).Describe());
                    // An earlier version has stored the key as the SKU.
                    Assert.Equal("Changed Cup #1", Plan(renamed, Stored(1, "Mug", sku: key)).Describe());
                },
                count: 50
            );
    }

    [Theory]
    [InlineData("category_id|category_name")]
    [InlineData("category|Category name")]
    [InlineData("Nr|Kategoriename")]
    [InlineData("Nr|Nom de la catégorie")]
    public void The_name_of_a_category_is_preferred_to_its_number(string headings) =>
        Assert.Equal("Sandals", Plan($"name|{headings}\nFlip|17|Sandals").SingleDetails().Category);

    [Fact]
    public void Options_below_a_product_are_its_variants()
    {
        const string Table = "Title|SKU|Option Value 1|Price\nCap|C-S|S|9\n|C-M|M|9\n|X||4";

        Assert.Equal([RowOutcome.Added, RowOutcome.Variant, RowOutcome.Wrong], Plan(Table).Lines.Select(line => line.Outcome));
    }

    [Theory]
    [InlineData("Title|Variant SKU|Variant Price\nCap|C-S|10\n|C-M|11")]
    [InlineData("Title|Variant Price|Image Position\nCap|10|1\n|11|")]
    public void A_Shopify_file_without_its_handles_finds_a_product_with_variants(string table)
    {
        var known = Save(Plan("Handle|Title|Variant SKU|Variant Price\nred-cap|Cap|C-S|9\nred-cap||C-M|9"));

        var plan = Plan(table, known, Plans.Preview);

        Assert.Equal(("Changed Cap #1, Variant ", "red-cap"), (plan.Describe(), plan.SingleDetails().Sku));
    }

    [Fact]
    public void A_value_such_as_Product_does_not_replace_a_header_with_handles()
    {
        var plan = Plan("handleId|fieldType|price\np1|Product|7", Stored(1, "Cap", "p1"));

        Assert.Equal(("Changed Cap #1", 7m), (plan.Describe(), plan.SingleDetails().Price));
    }

    [Theory]
    [InlineData("UGS|Nom|Tarif régulier|Parent")]
    [InlineData("SKU|Nombre|Precio normal|Superior")]
    public void A_translated_WooCommerce_file_needs_no_types(string header)
    {
        var plan = Plan(header + "\nP|Pull||\n|Pull - S|20|P");

        Assert.Equal(20, plan.SingleDetails().Price);
    }

    [Fact]
    public void A_variation_that_names_no_product_gives_its_price_to_none()
    {
        var plan = Plan("Type|SKU|Regular price\nsimple|M|\nvariation|H-S|20", Stored(1, "Mug", "M", 5));

        Assert.Equal(("Unchanged Mug #1, Variant ", 5m), (plan.Describe(), plan.SingleDetails().Price));
    }

    [Fact]
    public void A_variation_finds_its_product_by_the_title_if_the_IDs_are_deleted() =>
        Assert.Equal(20, Plan("Type|Name|Regular price|Parent\nvariable|Cap||\nvariation|Cap - S|20|id:7").SingleDetails().Price);

    [Fact]
    public void The_variations_of_WooCommerce_are_recognized_in_any_language()
    {
        var plan = Plan("ID|Rodzaj|Nazwa\n7|variable|Czapka\n8|variation|Czapka - S", Choices(("column-title", "2")));

        Assert.Equal("Added Czapka, Variant Czapka - S", plan.Describe());
    }

    [Fact]
    public void Rows_with_one_handle_keep_their_products_in_any_order()
    {
        var known = Save(Plan("id|Name\na1|Mug\na1|Bowl"));

        Assert.Equal("Unchanged Bowl #2, Unchanged Mug #1", Plan("id|Name\na1|Bowl\na1|Mug", known, Plans.Preview).Describe());
    }

    [Theory]
    [InlineData("Kettle|/new", 0)]
    [InlineData("Sofa|/new", 1)]
    public void A_feed_that_replaces_a_whole_product_gets_a_warning(string cells, int warned) =>
        Assert.Equal(warned, Plan($"id|title|image_link|availability\n71|{cells}|in stock", Stored(1, "Kettle", "71")).Warned);
}

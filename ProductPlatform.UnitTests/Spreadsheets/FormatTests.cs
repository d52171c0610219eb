using Admin.Importing.Planning;
using static ProductPlatform.UnitTests.Spreadsheets.Tables;

namespace ProductPlatform.UnitTests.Spreadsheets;

public sealed class FormatTests
{
    private const string Shopify = """
        Handle|Title|Variant SKU|Variant Price|Image Src
        blue-bowl|Bowl|B1|10.00|/b
        plate|Plate|P1|11.00|/p
        """;

    [Theory]
    [InlineData("id|title|image|likes|note\n1|Mug|/m|0|x", "export")]
    [InlineData("category|likes|title\na > b|0|<b>Mug</b>", "export")]
    [InlineData("sku|title|description\nm|Mug|Tall", "export")]
    [InlineData("id|title|description\n1|Mug|<p>Tall</p>", "plain")]
    [InlineData("title|image|price\nMug||5", "plain")]
    [InlineData("Handle|Title|Variant Price\nm|Mug|5", "shopify")]
    [InlineData("Title|URL handle|SKU|Price\nMug|m|1|5", "shopify")]
    [InlineData("Title|Handle|Status\nCup|blue-mug|draft", "shopify")]
    [InlineData("Title|Price|Handle\nBlue mug|5|blue-mug", "shopify")]
    [InlineData("Title|Body (HTML)|Vendor\nMug|<p>Tall</p>|Me", "shopify")]
    [InlineData("Title|Price|Handle\nPan|30|oak\nWok|40|stainless-steel", "plain")]
    [InlineData("Title|Handle\nPan|oak\nWok|oak", "plain")]
    [InlineData("Product Handle|Product Title|Variant SKU|Variant Barcode\nm|Mug|1|2", "plain")]
    [InlineData("Type|Name|Colour\nsimple, virtual|Mug|red", "woocommerce")]
    [InlineData("Name|Regular price|Categories\nMug|5|Cups", "woocommerce")]
    [InlineData("Name|Description\nMug|Tall.\\nBlue.", "woocommerce")]
    [InlineData("Title|Category|Parent\nMug|Cups|Kitchen", "plain")]
    [InlineData("Name|Type\nMug|Simple", "plain")]
    public void Several_headings_and_the_first_values_decide_the_format(string table, string format) =>
        Assert.Equal(format, ImportChoices.GetValue(Plan(table).Table.Map.Format.Kind), ignoreCase: true);

    [Fact]
    public void A_column_named_Handle_or_Parent_does_not_change_an_ordinary_sheet()
    {
        var pans = Plan("Title|SKU|Price|Handle\nPan|P-24|30|oak\nPan|P-28|35|oak");

        Assert.Equal(["P-24", "P-28"], pans.Products.Select(draft => draft.Content.Details.Sku));
        Assert.Equal([null, null], Plan("Title|Price|Handle\nPan|30|oak\nWok|40|oak").Products.Select(draft => draft.Content.Details.Sku));
        Assert.Equal("Cups, mugs and glasses", Plan("Title|Category|Parent\nMug|Cups, mugs and glasses|Kitchen").SingleDetails().Category);
    }

    [Fact]
    public void A_product_that_got_such_a_handle_as_its_SKU_gets_its_own()
    {
        var plan = Plan("Title|SKU|Handle\nPan|P-24|oak", Stored(1, "Pan", "oak"));

        Assert.Equal(("Changed Pan #1", "P-24"), (plan.Describe(), plan.SingleDetails().Sku));
    }

    [Fact]
    public void The_user_can_choose_another_format()
    {
        var plan = Plan("Title|Handle\nPan|oak", Choices(("format", "shopify")));

        Assert.Equal("oak", plan.SingleDetails().Sku);
    }

    [Theory]
    [InlineData("Handle|Title|Variant Price\nblue-bowl|Bowl|12", "Changed Bowl #1", "B1")]
    [InlineData("Variant Price|Handle\n12|blue-bowl\n14|blue-bowl", "Changed Bowl #1, Variant ", "B1")]
    [InlineData("Title|Handle|Status\nBowl|blue-bowl|draft", "Changed Bowl #1", "B1")]
    [InlineData("Handle|Title|Variant SKU|Image Src\nblue-bowl|Dish|D9|/new", "Changed Dish #1", "D9")]
    [InlineData("Handle|Title|Variant SKU\nblue-bowl|Bowl|B1\nblue-bowl||B2", "Unchanged Bowl #1, Variant Bowl", "B1")]
    [InlineData("Handle|Title|Variant Price\nred-bowl|Bowl|12", "Added Bowl", "red-bowl")]
    public void The_stored_handle_finds_a_Shopify_product(string table, string outcome, string sku)
    {
        var plan = Plan(table, Save(Plan(Shopify)), Plans.Preview);

        Assert.Equal((outcome, sku), (plan.Describe(), plan.SingleDetails().Sku));
    }

    [Theory]
    [InlineData("B1")]
    [InlineData("blue-bowl")]
    [InlineData(null)]
    public void A_Shopify_product_without_a_stored_handle_is_found_and_gets_it(string? sku)
    {
        var plan = Plan("Handle|Title|Variant Price\nblue-bowl|Bowl|12", Stored(1, "Bowl", sku));

        Assert.Equal("Changed Bowl #1", plan.Describe());
        Assert.Equal((sku ?? "blue-bowl", "blue-bowl"), (plan.SingleDetails().Sku, plan.Products.Single().Handle));
    }

    [Theory]
    [InlineData(
        "ID|Type|SKU|Name|Description|Regular price|Categories|Parent",
        "7|variable|H|Hoodie|{0}||{1}|",
        "8|variation|H1|Hoodie - Red||20||H"
    )]
    [InlineData("Type|Name|Description|Regular price|Categories", "variable|Hoodie|{0}||{1}", "variation|Hoodie - Red||20|")]
    [InlineData("Parent|Categories|Regular price|Description|Name|ID", "|{1}||{0}|Hoodie|7", "id:7||20||Hoodie - Red|8")]
    public void WooCommerce_is_read_in_the_same_way_with_fewer_columns(string header, string product, string variation)
    {
        var row = product
            .Replace("{0}", @"Warm.\nWashable.", StringComparison.Ordinal)
            .Replace("{1}", "Clothing > Hoodies, Sale", StringComparison.Ordinal);

        var details = Plan($"{header}\n{row}\n{variation}").SingleDetails();

        Assert.Equal(("Warm.\nWashable.", 20m, "Hoodies"), (details.Description, details.Price, details.Category));
    }

    [Fact]
    public void The_escapes_of_WooCommerce_do_not_reach_the_shop()
    {
        var line = Assert.Single(
            Plan("Type|SKU|Name|Published|Description\nsimple|S&amp;P|'+Salt &amp; pepper|2|'- [vc_row]Two mills[/vc_row]\\n- oak").Lines
        );

        var content = line.After.Content;
        Assert.Equal(("+Salt & pepper", "S&P", "- Two mills\n- oak"), (content.Title, content.Details.Sku, content.Details.Description));
        Assert.Equal((true, 0), (line.After.IsHidden, line.Warnings.Count));
    }

    [Fact]
    public void A_product_that_was_stored_with_entities_is_found_and_corrected()
    {
        var plan = Plan("Type|SKU|Name\nsimple|S&amp;P|Salt &amp; pepper", Stored(1, "Salt &amp; pepper", "S&amp;P"));

        Assert.Equal(("Changed Salt & pepper #1", "S&P"), (plan.Describe(), plan.SingleDetails().Sku));
    }

    [Theory]
    [InlineData("Salt &amp; pepper", "Salt & pepper")]
    [InlineData("'-20 % mug", "-20 % mug")]
    [InlineData("<b>Tall</b><br>mug", "Tall mug")]
    [InlineData("'@' key", "'@' key")]
    [InlineData("Size <M> &amp; AT&T", "Size <M> & AT&T")]
    public void A_title_of_any_program_loses_its_markup(string cell, string title) =>
        Assert.Equal(title, Plan($"Name|Colour\n{cell}|red").Products.Single().Content.Title);

    [Fact]
    public void A_feed_keeps_its_IDs_and_finds_a_renamed_product()
    {
        const string Header = "id|title|image_link|price|availability|product_type\n";
        var first = Plan(Header + "71|Kettle|/k|30.00 USD|in stock|Home > Kitchen");

        Assert.Equal(("71", "Kitchen"), (first.SingleDetails().Sku, first.SingleDetails().Category));
        Assert.Equal("Changed Pot #1", Plan(Header + "71|Pot|/p|30.00 USD|in stock|", Save(first), Plans.Preview).Describe());
    }

    [Fact]
    public void The_headings_of_Odoo_are_known()
    {
        var details = Plan("Name|Internal Reference|Cost|Sales Price|Product Category\nDesk|D-1|50|90|All / Saleable / Office")
            .SingleDetails();

        Assert.Equal(("D-1", 90m, "Office"), (details.Sku, details.Price, details.Category));
    }
}

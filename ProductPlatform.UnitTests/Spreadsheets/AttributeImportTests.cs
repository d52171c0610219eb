using Admin.Importing.Columns;
using Admin.Importing.Planning;
using ProductPlatform.Catalogue;
using static ProductPlatform.UnitTests.Spreadsheets.Tables;

namespace ProductPlatform.UnitTests.Spreadsheets;

public sealed class AttributeImportTests
{
    private const string Shopify = """
        Handle|Title|Vendor|Tags|Published|Option1 Name|Option1 Value|Variant Price|Color (product.metafields.shopify.color-pattern)|Wood (product.metafields.custom.wood)|Care (product.metafields.custom.care)|Boosts (product.metafields.shopify--discovery--product_search_boost.queries)|Unused (product.metafields.custom.unused)
        desk|Desk|Hansen, Sons &amp; Co|danish, 1960s|true|Size|S|800|brown; black|Teak; oiled, dark|{"type":"root"}|table|
        lamp|Lamp|Arredo||true|Title|Default Title|90|||||
        desk||||||L|900|||||
        """;

    private const string WooCommerce = """
        ID|Type|Name|Published|Regular price|Parent|{headings}
        7|variable|Hoodie|1|||Colour|Red\, dark, Blue|1|1|Supplier|Acme|0|0
        8|variation|Hoodie - Red|1|45|id:7|Supplier|Acme||0|Colour|Red, dark||1
        9|simple|Cap|1|9||Size|M|1|0|COLOUR|Black &amp; white|1|1
        """;

    private static readonly ImportChoices Offered = Choices(("attributes", "offered"));

    [Fact]
    public void A_Shopify_file_needs_no_answer_and_publishes_its_attributes_only_on_request()
    {
        var plan = Plan(Shopify);
        var accepted = plan.Answer(Shopify, Assert.Single(plan.Table.Offer!.Answers));

        Assert.Empty(plan.Questions.Concat(accepted.Questions));
        Assert.Equal(["", ""], Describe(plan));
        Assert.StartsWith("The file also has “Vendor”, “Tags”, “Color”, “Wood”.", plan.Table.Offer.Text, StringComparison.Ordinal);
        string[] expected = ["Color=brown/black Tags=danish/1960s Vendor=Hansen, Sons & Co Wood=Teak; oiled, dark", "Vendor=Arredo"];
        Assert.Equal(expected, Describe(accepted));
        Assert.Equal(expected, Describe(Plan(Shopify, Offered)));
        Assert.Equal(expected, Describe(Plan(Shopify, ImportChoices.FromJson(accepted.Table.ChooseForNextFile().ToJson()))));
        Assert.Null(accepted.Table.Offer);
        Assert.Equal("Attribute “Color”", accepted.GetDestination("Color (product.metafields.shopify.color-pattern)"));
        Assert.Equal(2, Plan(Shopify, Save(accepted), Plans.Preview, Offered).Count(RowOutcome.Unchanged));
    }

    [Fact]
    public void A_chosen_option_of_Shopify_has_the_values_of_all_variants() =>
        Assert.Equal(["Size=S/L", ""], Describe(Plan(Shopify).Choose(Shopify, 6, Destination.Attribute)));

    [Theory]
    [InlineData("Attribute # name|Attribute # value(s)|Attribute # visible|Attribute # global")]
    [InlineData("Attribut # Name|Attribut # Wert(e)|Attribut # Sichtbar|Attribut # Global")]
    [InlineData("Nombre del atributo #|Valor(es) del atributo #|Atributo visible #|Atributo global #")]
    [InlineData("Nom de l’attribut #|Valeur(s) de l’attribut # |Attribut # visible|Attribut # global")]
    public void WooCommerce_names_the_attributes_in_each_row_and_hides_some(string headings)
    {
        var table = WooCommerce.Replace(
            "{headings}",
            $"{headings.Replace('#', '1')}|{headings.Replace('#', '2')}",
            StringComparison.Ordinal
        );
        var plan = Plan(table);
        var accepted = plan.Answer(table, Assert.Single(plan.Table.Offer!.Answers));

        Assert.Empty(plan.Questions.Concat(accepted.Questions));
        Assert.Equal(["", ""], Describe(plan));
        Assert.StartsWith("The file also has “Colour”, “Size”.", plan.Table.Offer.Text, StringComparison.Ordinal);
        string[] expected = ["Colour=Red, dark/Blue", "Colour=Black & white Size=M"];
        Assert.Equal(expected, Describe(accepted));
        Assert.Equal(expected, Describe(accepted.Choose(table, 12, Destination.Unused)));
    }

    [Theory]
    [InlineData("unused", "")]
    [InlineData("attribute", "Material=Teak, Brass/Oak/Ash")]
    [InlineData("attributeList", "Material=Teak/Brass/Oak; Ash")]
    public void A_plain_column_is_split_at_commas_only_on_request(string destination, string expected) =>
        Assert.Equal([expected], Describe(Plan("Title|Material:\nDesk|\"Teak, Brass\nOak; Ash\"", Choices(("meaning-1", destination)))));

    [Fact]
    public void The_heading_of_an_export_is_only_offered_in_the_file_of_another_program()
    {
        const string Table = "Name|Price|attribute:Supplier\nDesk|5|Acme 2000";

        Assert.Equal([""], Describe(Plan(Table)));
        Assert.Equal(["Supplier=Acme 2000"], Describe(Plan(Table, Offered)));
    }

    [Fact]
    public void A_column_that_could_be_a_state_can_be_answered_as_an_attribute()
    {
        const string Table = "Title|Wood\nDesk|Teak\nStool|Oak";

        var plan = Plan(Table).Answer(Table, "No, show it as an attribute");

        Assert.Empty(plan.Questions);
        Assert.Equal(["Wood=Teak", "Wood=Oak"], Describe(plan));
    }

    [Theory]
    [InlineData("Name|SKU|MATERIAL\nDesk|D|Oak", "Material=Oak Period=Jūgendstil")]
    [InlineData("Name|SKU|Material\nDesk|D|", "Material=Teak Period=Jūgendstil")]
    [InlineData("title|sku|attribute:Material\nDesk|D|", "Period=Jūgendstil")]
    [InlineData("title|sku|attribute:Material\nDesk|D|#N/A", "Material=Teak Period=Jūgendstil")]
    [InlineData("title|sku|attribute:Period\nDesk|D|J?gendstil", "Material=Teak Period=Jūgendstil")]
    [InlineData("Name|SKU|material\nStool|S|Oak", "Material=Oak")]
    [InlineData("Name|SKU|material\nStool|S|teak", "Material=Teak")]
    [InlineData("Name|SKU|Material\nDesk|D|teak; Oak", "Material=Teak/Oak Period=Jūgendstil")]
    [InlineData("title|sku|attribute:Material\nDesk|D|TEAK; Rattan;Brass;; oiled", "Material=TEAK/Rattan/Brass; oiled Period=Jūgendstil")]
    public async Task A_row_changes_only_its_names_and_keeps_their_spelling(string table, string expected)
    {
        var stored = ProductAttributes.Empty.With("Material", "Teak").With("Period", "Jūgendstil");
        var directory = await AttributeDirectory.Empty.AddAsync(new[] { stored }.ToAsyncEnumerable());

        var plan = Plan(
            table,
            new KnownProducts([Desk(stored)]) { Attributes = directory },
            Plans.Preview,
            Choices(("meaning-2", "attribute"))
        );

        Assert.Equal([expected], Describe(plan));
    }

    [Theory]
    [InlineData(0, 20, 3, null)]
    [InlineData(0, 21, 3, "Line 3: Tags: An attribute can have up to 20 values.")]
    [InlineData(0, 1, 101, "Line 3: Tags: A value can have up to 100 characters.")]
    [InlineData(0, 20, 100, "Line 3: Tags: The attributes of a product can have up to 2,000 characters together.")]
    [InlineData(28, 1, 3, null)]
    [InlineData(29, 1, 3, "Line 3: Tags: A product can have up to 30 attributes. Those that it already has count too.")]
    public void A_row_above_a_limit_is_an_error_that_names_its_column(int storedNames, int values, int length, string? error)
    {
        var tags = string.Join(',', Enumerable.Range(0, values).Select(number => $"{number}".PadRight(length, 'x')));
        var choices = Choices(("meaning-2", "attribute"), ("meaning-3", "attributeList"));

        var plan = Plan($"Name|SKU|Wood|Tags\nDesk|D|Oak|{tags}", new KnownProducts([Desk(Create(storedNames))]), Plans.Preview, choices);

        Assert.Equal(error, plan.FindObstacle(isSeen: true, skipsErrors: false)?.Split(" Correct the file")[0]);
    }

    [Fact]
    public void A_product_that_has_reached_a_limit_since_the_plan_stops_the_import()
    {
        var draft = Assert.Single(Plan("sku|attribute:Wood\nD|Oak", new KnownProducts([Desk(Create(1))]), Plans.Preview).Products);

        Assert.Equal((true, false), (draft.Condition!(Desk(Create(29))), draft.Condition(Desk(Create(30)))));
    }

    private static ProductAttributes Create(int names) =>
        ProductAttributes.From(Enumerable.Range(0, names).Select(number => new ProductAttribute($"n{number}", ["v"])));

    private static ProductSnapshot Desk(ProductAttributes attributes) =>
        new(
            1,
            new("Desk", "/desk")
            {
                Details = new() { Sku = "D", Attributes = attributes },
            },
            isHidden: false,
            likes: 0
        );

    private static IEnumerable<string> Describe(ImportPlan plan) =>
        plan.Products.Select(draft =>
            string.Join(' ', draft.Content.Details.Attributes.Select(attribute => $"{attribute.Name}={string.Join('/', attribute.Values)}"))
        );
}

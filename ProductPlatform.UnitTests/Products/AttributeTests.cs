using System.Text.Json;
using Admin.Data.Products;
using CsCheck;
using ProductPlatform.Catalogue;

namespace ProductPlatform.UnitTests.Products;

public sealed class AttributeTests
{
    /// <summary>The texts of a group look the same to a person. Those of different groups don't.</summary>
    private static readonly string[][] Alike =
    [
        ["Teak", "teak", " TEAK "],
        ["Größe", "größe", "Gro\u0308ße"],
        ["Grosse"],
        ["Maker's mark", "Maker’s mark"],
        ["45 \"wide\", oiled \\ waxed"],
        ["🫖"],
        ["木材"],
    ];

    private static readonly Gen<(int Group, string Text)> Texts = Gen.Int[0, Alike.Length - 1]
        .SelectMany(group => Gen.OneOf(Alike[group]).Select(text => (group, text)));

    [Fact]
    public void A_product_has_each_typed_pair_once_whatever_its_spelling_and_keeps_it_in_JSON()
    {
        foreach (var typed in Gen.Select(Texts, Texts).Array[0, 10].Array[300].Generate(new PCG(1, 122), null, out _))
        {
            var attributes = ProductAttributes.From(typed.Select(pair => new ProductAttribute(pair.Item1.Text, [pair.Item2.Text])));
            var stored = JsonSerializer.Deserialize<ProductAttributes>(JsonSerializer.Serialize(attributes))!;

            var pairs = typed.Select(pair => (pair.Item1.Group, pair.Item2.Group)).ToHashSet();
            Assert.Equal(pairs.Count, stored.Sum(attribute => attribute.Values.Count));
            Assert.Null(AttributeRules.Check(stored));
            foreach (var (name, value) in from name in Alike.Index() from value in Alike.Index() select (name, value))
            {
                var filter = AttributeFilter.Parse([$"{name.Item[^1]}:{value.Item[0]}"])!;
                Assert.Equal(pairs.Contains((name.Index, value.Index)), filter.Matches(stored));
            }
        }
    }

    [Theory]
    [InlineData("Material")]
    [InlineData("Material: ")]
    [InlineData(":Teak")]
    public void A_filter_needs_a_name_and_a_value(string argument) => Assert.Null(AttributeFilter.Parse([argument]));

    [Theory]
    [InlineData(true, "Scale:1:20")]
    [InlineData(true, "Material:Oak", "Material:Teak")]
    [InlineData(false, "Material:Teak", "Scale:1:10")]
    [InlineData(false, "Period:Teak")]
    public void A_product_needs_one_of_the_values_of_each_name(bool matches, params string[] arguments) =>
        Assert.Equal(matches, AttributeFilter.Parse(arguments)!.Matches(Read("Material=Teak|Scale=1:20").Details.Attributes));

    [Theory]
    [InlineData(true, 7, 4, 1)]
    [InlineData(true, 2, 1)]
    [InlineData(false, 2, 1, 1, 1)]
    [InlineData(false, 1)]
    public void A_name_whose_values_repeat_is_a_filter_until_the_owner_decides(bool isFilter, params int[] productsPerValue)
    {
        var decided = ShopIdentity.Default with { Attributes = [new("material", !isFilter)] };

        Assert.Equal(isFilter, ShopIdentity.Default.IsFilter("Material", productsPerValue));
        Assert.Equal(!isFilter, decided.IsFilter("Material", productsPerValue));
    }

    [Theory]
    [InlineData("Material=Teak", "Material=Oak", "Material=Oak|Period=1960s", "Material=Teak|Period=1960s", false)]
    [InlineData("Material=Teak|Period=1950s", "Material=Oak|Period=1960s", "Material=Ash|Period=1960s", "Material=Ash|Period=1950s", true)]
    [InlineData("Wood=Teak", "Material=Teak", "Material=Teak|Period=1960s", "Period=1960s|Wood=Teak", false)]
    [InlineData("material=Teak", "Material=Teak", "Material=Teak", "material=Teak", false)]
    public void An_undo_returns_each_name_that_has_not_changed_since(
        string before,
        string written,
        string now,
        string expected,
        bool isOvertaken
    )
    {
        var step = Undo(Read(before), Read(written), Read(now));

        Assert.Equal((Read(expected), isOvertaken), (step.Content, step.IsOvertaken));
    }

    [Fact]
    public void An_undo_leaves_a_product_that_has_no_room_for_the_previous_name()
    {
        var full = Read(string.Join('|', Enumerable.Range(1, 30).Select(number => $"Name {number}=value")));

        var step = Undo(Read("Material=Teak"), new ProductContent("Table", ""), full);

        Assert.Equal((UndoAction.None, true), (step.Action, step.IsOvertaken));
    }

    private static UndoStep Undo(ProductContent before, ProductContent written, ProductContent now) =>
        UndoStep.ForChanged(
            new ChangedRevision(
                new ProductRevision { Content = written, Actor = "ann" },
                new ProductRevision { Content = before, Actor = "ann" }
            ),
            new Product { Content = now },
            before,
            isSkuTaken: false
        );

    private static ProductContent Read(string pairs) =>
        ProductMembers.Attributes.Write(
            new ProductContent("Table", ""),
            ProductAttributes.From(
                pairs.Split('|').Select(pair => pair.Split('=')).Select(pair => new ProductAttribute(pair[0], [pair[1]]))
            )
        );
}

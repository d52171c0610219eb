using Admin.Application.Access;
using Admin.Application.Products.Bulk;
using Admin.Application.Shop;
using Admin.Data.Products;
using Admin.Importing.Fields;
using CsCheck;
using ProductPlatform.Catalogue;
using ProductPlatform.Fixtures.Typing;

namespace ProductPlatform.UnitTests.Products;

/// <summary>Tests what forms make of typed names and values, and what becomes of the settings of names.</summary>
public sealed class TypedAttributeTests
{
    private static readonly ProductAttributes Table = ProductAttributes.Empty.With("Material", "Teak", "Brass").With("Size", "1,5 m");

    [Fact]
    public void Values_with_any_punctuation_return_from_their_line() =>
        Words
            .From("aß;;,\\\" ", 1, 6)
            .Select(value => value.Trim())
            .Where(value => value != "")
            .Array[0, 5]
            .ForAll(values => Assert.Equal(values, AttributeTexts.Split(AttributeTexts.Join(values))));

    [Fact]
    public void Typed_values_are_separated_at_semicolons_with_any_space() =>
        Gen.Select(Words.Any.Joined(", ", 1, 2).Array[1, 5], Gen.OneOf(";", "; ", " ; ", "; ; "), Gen.OneOf("", ";", "; "))
            .ForAll(typed => Assert.Equal(typed.Item1, AttributeTexts.Split(string.Join(typed.Item2, typed.Item1) + typed.Item3)));

    [Fact]
    public async Task A_name_and_a_value_in_any_case_and_form_join_those_of_the_shop()
    {
        var word = Words.Any.With(words => words.InAnyCase().InAnyForm());
        foreach (var (name, value) in Gen.Select(word, word).Draw(500))
        {
            var known = ProductAttributes.Empty.With(name.Meant, value.Meant);

            var (edit, _) = Edit(ProductAttributes.Empty, await UseAsync(known), new TypedAttribute("new", name.Entered, value.Entered));

            Assert.Equal(known, edit.Typed.Details.Attributes);
        }
    }

    [Fact]
    public async Task Another_spelling_of_a_shown_value_is_a_correction()
    {
        var used = await UseAsync(Table, Table.With("Material", "Oak"));

        var (edit, _) = Edit(Table, used, new TypedAttribute("known", "Material", "TEAK", "Teak; Brass"), new("new", " material", "oak"));

        Assert.Equal(Table.With("Material", "TEAK", "Oak"), edit.Typed.Details.Attributes);
    }

    [Fact]
    public void Only_a_name_that_both_users_have_changed_is_a_conflict()
    {
        var current = Table.With("Material", "Oak").With("Size", "2 m").With("Period", "1960s");

        var (edit, _) = Edit(
            current,
            AttributeDirectory.Empty,
            new TypedAttribute("a", "Material", "Teak;Brass", "Teak; Brass"),
            new("b", "Size", "", "1,5 m")
        );

        Assert.Equal(current.With("Size"), edit.ApplyTo(Create(current)).Details.Attributes);
        Assert.Equal(["Size"], edit.FindConflicts(Create(current)).Select(value => value.Label));
    }

    [Fact]
    public void A_change_beyond_the_limits_is_an_error_in_a_form_and_in_a_preview()
    {
        var full = ProductAttributes.From(
            Enumerable.Range(0, AttributeRules.MaxNames).Select(number => new ProductAttribute($"Fact {number}", ["x"]))
        );
        var change = new BulkChange { Attribute = new(AttributeAction.Add, new("Size", ["2 m"])) };

        var plan = BulkPlan.Create([new ProductEdit(1, 1, Create(full)), new ProductEdit(2, 1, Create(Table))], change);

        Assert.Equal(["A product can have up to 30 attributes."], Assert.Single(plan.Refused).Errors);
        Assert.Equal(Table.With("Size", "1,5 m", "2 m"), Assert.Single(plan.Changes).Content.Details.Attributes);
        Assert.Equal([""], Edit(full, AttributeDirectory.Empty, new TypedAttribute("new", "Size", "2 m")).Errors.Keys);
        Assert.Equal(["new"], Edit(Table, AttributeDirectory.Empty, new TypedAttribute("new", "Scale 1:18", "yes")).Errors.Keys);
    }

    [Theory]
    [InlineData(AttributeAction.Set, "oak; Ash", "oak; Ash")]
    [InlineData(AttributeAction.Add, "brass; Ash", "Teak; Brass; Ash")]
    [InlineData(AttributeAction.Remove, "TEAK; Ash", "Brass")]
    [InlineData(AttributeAction.Remove, "", "")]
    public void A_change_of_many_products_concerns_one_name(AttributeAction action, string typed, string expected) =>
        Assert.Equal(
            Table.With("Material", expected.Split("; ")),
            AttributeChange.Parse(action, "material ", typed, AttributeDirectory.Empty)!.ApplyTo(Table)
        );

    [Theory]
    [InlineData(null, "MATERIAL", """{"MATERIAL":["Teak","Brass"],"Size":["1,5 m"]}""")]
    [InlineData(null, "size", """{"Size":["1,5 m","Teak","Brass"]}""")]
    [InlineData("Teak", "TEAK", """{"Material":["TEAK","Brass"],"Size":["1,5 m"]}""")]
    [InlineData("Teak", "brass", """{"Material":["Brass"],"Size":["1,5 m"]}""")]
    [InlineData("Teak", "Oak; Ash", """{"Material":["Oak","Ash","Brass"],"Size":["1,5 m"]}""")]
    public async Task A_rename_corrects_merges_or_splits(string? value, string typed, string expected) =>
        Assert.Equal(
            expected,
            AttributeRename.Parse("Material", value, typed, await UseAsync(Table), new InputErrors()).ApplyTo(Table).ToString()
        );

    [Fact]
    public async Task A_renamed_attribute_has_its_place_and_its_setting_before_and_after_an_undo()
    {
        var cases =
            from count in Gen.Int[1, AttributeSettings.MaxCount - 1]
            from stored in Gen.Shuffle(Enumerable.Range(0, 60).ToArray(), AttributeSettings.MaxCount)
            from length in Gen.Int[0, AttributeSettings.MaxCount]
            from renamed in Gen.Int[0, count - 1]
            select (count, stored[..length], renamed);
        foreach (var (count, stored, renamed) in cases.Draw(300))
        {
            var shop = ShopIdentity.Default with
            {
                Attributes = [.. stored.Select(number => new AttributeSetting($"N{number}", number % 2 == 0))],
            };
            var before = ProductAttributes.From(Enumerable.Range(0, count).Select(number => new ProductAttribute($"N{number}", ["x"])));
            var used = await UseAsync(before);
            var expected = Describe(shop, used);

            shop = shop with { Attributes = new AttributeOrder(shop, used).Rename($"N{renamed}", "N59") };

            Assert.InRange(shop.Attributes.Count, 1, AttributeSettings.MaxCount);
            Assert.Equal(
                expected,
                Describe(shop with { Attributes = AttributeSettings.Swap(shop.Attributes, "N59", $"N{renamed}") }, used)
            );
            Assert.Equal(
                expected.Select(row => row.Name == $"N{renamed}" ? ("N59", row.IsFilter) : row),
                Describe(shop, await UseAsync(before.With($"N{renamed}").With("N59", "x")))
            );
        }

        static List<(string Name, bool IsFilter)> Describe(ShopIdentity shop, AttributeDirectory used) =>
            AttributeOperations.Sort(used, shop).ConvertAll(attribute => (attribute.Name.Text, shop.IsFilter(attribute.Name.Text, [1])));
    }

    private static ProductContent Create(ProductAttributes attributes) =>
        new("Table", "/table.png") { Details = new() { Attributes = attributes } };

    private static ValueTask<AttributeDirectory> UseAsync(params ProductAttributes[] products) =>
        AttributeDirectory.Empty.AddAsync(products.ToAsyncEnumerable());

    private static (FormEdit Edit, Dictionary<string, string[]> Errors) Edit(
        ProductAttributes stored,
        AttributeDirectory used,
        params TypedAttribute[] inputs
    )
    {
        Dictionary<string, string[]> errors = [];
        return (new FormEdit(Create(stored), Create(stored)).AddAttributes(inputs, used, errors), errors);
    }
}

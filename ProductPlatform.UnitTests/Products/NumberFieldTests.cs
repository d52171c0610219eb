using System.Globalization;
using System.Text.Json;
using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;
using CsCheck;
using ProductPlatform.Catalogue;

namespace ProductPlatform.UnitTests.Products;

public sealed class NumberFieldTests
{
    /// <summary>No product has a weight, so this one borrows a property that has no rule of its own.</summary>
    private static readonly NumberMember Weight = new(
        key: 32,
        name: "weight",
        label: "Weight",
        new NumberRule(max: 2000, decimals: 3),
        details => details.PriceBeforeSale,
        (details, number) => details with { PriceBeforeSale = number }
    );

    private static readonly NumberField Field = new(Weight);

    [Theory]
    [InlineData("", null)]
    [InlineData(" 250 ", "250")]
    [InlineData("1,50", "1.5")]
    [InlineData("0.125", "0.125")]
    [InlineData("1.1250", "1.125")]
    [InlineData("1,999.5", "1999.5")]
    public void A_message_has_a_typed_number_without_needless_zeros(string text, string? sent) =>
        Assert.Equal(sent, Weight.Format(Parse(text)));

    [Theory]
    [InlineData("19", "19.00", "19")]
    [InlineData("19.9", "19.90", "19.9")]
    [InlineData("19.9000", "19.90", "19.9")]
    [InlineData("100.1250", "100.125", "100.125")]
    [InlineData("1000.000", "1000.00", "1000")]
    [InlineData("0", "0.00", "0")]
    [InlineData("-0.000", "0.00", "0")]
    public void Equal_numbers_have_the_same_JSON(string stored, string price, string weight)
    {
        var number = decimal.Parse(stored, CultureInfo.InvariantCulture);

        Assert.Equal(price, JsonSerializer.Serialize(Prices.Rule.Normalize(number)));
        Assert.Equal(weight, JsonSerializer.Serialize(Weight.Rule.Normalize(number)));
    }

    [Fact]
    public void A_number_that_is_invalid_with_both_meanings_gets_no_choice_between_them()
    {
        var litres = new NumberMember(33, "litres", "Litres", new NumberRule(max: 500, decimals: 2), _ => null, (details, _) => details);
        List<string> errors = [];

        new NumberField(litres).Parse("1.234", ProductContent.Empty, "Litres", errors);

        Assert.Equal(["Litres can have up to 2 decimal places."], errors);
    }

    [Theory]
    [InlineData("1,250", "Weight: “1,250” can mean 1250.00 or 1.25. Write one of these.")]
    [InlineData("2 kg", "Weight: “2 kg” is not a number. Write it without a unit.")]
    [InlineData("€2", "Weight: “€2” is not a number. Write it without a unit.")]
    [InlineData("-1", "Weight cannot be less than 0.")]
    [InlineData("2000.5", "Weight cannot be more than 2000.")]
    [InlineData("0.0001", "Weight can have up to 3 decimal places.")]
    public void A_wrong_number_is_explained_and_changes_nothing(string text, string error)
    {
        List<string> errors = [];

        Assert.Equal(ProductContent.Empty, Field.Parse(text, ProductContent.Empty, "Weight", errors));
        Assert.Equal([error], errors);
    }

    [Fact]
    public void A_number_returns_from_the_form_and_from_the_cell_of_a_workbook() =>
        Gen.Int[0, 2_000_000]
            .Select(grams => grams / 1000m)
            .Sample(weight =>
            {
                var cell = new Cell(0, "rounded") { Number = weight.ToString(CultureInfo.InvariantCulture) };

                Assert.Equal(weight, Weight.Read(Parse(Field.Format(Weight.Write(ProductContent.Empty, weight)))));
                Assert.Equal(weight, Weight.Read(Parse(Field.Read(cell))));
            });

    private static ProductContent Parse(string text)
    {
        List<string> errors = [];
        var content = Field.Parse(text, ProductContent.Empty, "Weight", errors);
        Assert.Empty(errors);
        return content;
    }
}

using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Text.Json;
using Admin.Api.V2;
using Admin.Importing.Fields;
using CsCheck;
using ProductPlatform.Catalogue;

namespace ProductPlatform.UnitTests.Products;

public sealed class ProductRulesTests
{
    private static readonly ProductContent Mug = new("Mug", "mug.png");

    private static readonly string[] Parts = ["a", " ", "\r", "\n", "\u001f", "\0", "🫖", "https://shop.example/", new('x', 99)];

    public static TheoryData<string> TextFields => ["title", .. ProductMembers.Details.OfType<TextMember>().Select(member => member.Name)];

    [Fact]
    public void Each_text_of_the_details_has_a_rule() =>
        Assert.All(typeof(ProductDetails).GetProperties().Where(property => property.PropertyType == typeof(string)), property =>
        {
            var member = (TextMember)ProductMembers.Get(property.Name);
            var content = member.Write(Mug, "text");
            Assert.Equal(("text", "text"), (property.GetValue(content.Details), member.Read(content)));
        });

    [Theory]
    [MemberData(nameof(TextFields))]
    public void The_form_and_the_API_accept_and_store_the_same_texts(string name)
    {
        var field = ProductField.Content.Single(field => field.Name == name);
        var texts = Gen.OneOf(Parts).Array[0, 6].Select(parts => string.Concat(parts));
        foreach (var text in texts.Array[500].Generate(new PCG(1, 1), null, out _))
        {
            List<string> errors = [];
            var byForm = field.Parse(text, Mug, name, errors);
            var json = JsonSerializer.Serialize(new Dictionary<string, string> { [name] = text });
            var request = JsonSerializer.Deserialize<ProductPatchRequest>(json, JsonSerializerOptions.Web)!;
            var isValid = Validator.TryValidateObject(request, new ValidationContext(request), null, validateAllProperties: true);

            Assert.Equal((errors.Count == 0, byForm), (isValid, request.ApplyTo(Mug)));
        }
    }

    [Theory]
    [InlineData("x\ry", "x\ny")]
    [InlineData(" a\r\n\r\nb\n", "a\n\nb")]
    [InlineData(" \r\n", null)]
    public void A_text_is_stored_with_one_kind_of_line_break(string input, string? stored) => Assert.Equal(stored, TextRule.Clean(input));

    [Fact]
    public void A_change_of_one_field_keeps_the_line_breaks_of_an_old_client_in_another()
    {
        var stored = Mug with { Title = "Blue\r\nmug" };
        var changed = ProductMembers.Category.Write(stored, "Cups");

        Assert.Equal(changed, CheckedContent.From(changed, stored).Content);
    }

    [Theory]
    [InlineData("19.90", "19.90")]
    [InlineData("1990e-2", "19.90")]
    [InlineData("0e-30", "0.00")]
    [InlineData("007.500000000000000000000000000000000", "7.50")]
    [InlineData("1e-30", null)]
    [InlineData("19.900000000000000000000000000000001", null)]
    [InlineData("1e400", null)]
    [InlineData("19,90", null)]
    public void A_price_never_loses_digits(string text, string? expected) =>
        Assert.Equal(expected, NumberRule.Parse(text)?.ToString("0.00", CultureInfo.InvariantCulture));

    [Theory]
    [InlineData("0", null)]
    [InlineData("99999999999.9999", null)]
    [InlineData("100000000000", FieldFault.TooLarge)]
    [InlineData("-0.01", FieldFault.Negative)]
    [InlineData("0.00001", FieldFault.TooManyDecimals)]
    public void A_price_has_a_range_and_four_decimal_places(string price, FieldFault? fault) =>
        Assert.Equal(fault, Prices.Check(decimal.Parse(price, CultureInfo.InvariantCulture)));
}

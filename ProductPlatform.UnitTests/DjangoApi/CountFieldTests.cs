using Admin.Api.PythonPair.Input;

namespace ProductPlatform.UnitTests.DjangoApi;

public sealed class CountFieldTests
{
    private const string NotAnInteger = "A valid integer is required.";

    [Theory]
    [InlineData("7", 7)]
    [InlineData(" 7 ", 7)]
    [InlineData("+7", 7)]
    [InlineData("007", 7)]
    [InlineData("7.0", 7)]
    [InlineData("7.", 7)]
    [InlineData("7.000 ", 7)]
    [InlineData("-0", 0)]
    [InlineData("1_000", 1000)]
    [InlineData("\u0663", 3)]
    [InlineData("4294967295", 4294967295)]
    public void Text_that_Python_reads_as_an_integer_is_accepted(string text, ulong expected)
    {
        Assert.Equal(expected, CountField.Read(new(FieldKind.Text, text), isForm: false, out var errors));
        Assert.Empty(errors);
    }

    [Theory]
    [InlineData("", NotAnInteger)]
    [InlineData("  ", NotAnInteger)]
    [InlineData("seven", NotAnInteger)]
    [InlineData("7.5", NotAnInteger)]
    [InlineData("7.0.0", NotAnInteger)]
    [InlineData(".0", NotAnInteger)]
    [InlineData("1e3", NotAnInteger)]
    [InlineData("0x10", NotAnInteger)]
    [InlineData("1__0", NotAnInteger)]
    [InlineData("_1", NotAnInteger)]
    [InlineData("1_", NotAnInteger)]
    [InlineData("- 1", NotAnInteger)]
    [InlineData("inf", NotAnInteger)]
    [InlineData("-1", "Ensure this value is greater than or equal to 0.")]
    [InlineData("-99999999999999999999", "Ensure this value is greater than or equal to 0.")]
    [InlineData("4294967296", "Ensure this value is less than or equal to 4294967295.")]
    [InlineData("99999999999999999999999", "Ensure this value is less than or equal to 4294967295.")]
    public void Other_text_is_rejected_with_a_reason(string text, string reason)
    {
        Assert.Equal([reason], Refuse(new(FieldKind.Text, text)));
    }

    [Fact]
    public void Text_of_more_than_1000_characters_is_not_parsed()
    {
        Assert.Equal(["String value too large."], Refuse(new(FieldKind.Text, new string('0', 1001))));
    }

    [Fact]
    public void A_JSON_number_of_any_length_is_parsed() =>
        Assert.Equal(["Ensure this value is less than or equal to 4294967295."], Refuse(new(FieldKind.Number, new string('1', 1001))));

    [Fact]
    public void A_boolean_a_list_or_an_object_is_not_an_integer()
    {
        Assert.Equal([NotAnInteger], Refuse(FieldValue.Other));
    }

    [Fact]
    public void Null_is_rejected()
    {
        Assert.Equal(["This field may not be null."], Refuse(FieldValue.Null));
    }

    [Fact]
    public void A_missing_value_is_zero()
    {
        Assert.Equal(0ul, CountField.Read(FieldValue.Missing, isForm: false, out var errors));
        Assert.Empty(errors);
    }

    [Fact]
    public void An_empty_form_field_is_zero()
    {
        Assert.Equal(0ul, CountField.Read(new(FieldKind.Text, ""), isForm: true, out var errors));
        Assert.Empty(errors);
    }

    private static string[] Refuse(FieldValue value)
    {
        CountField.Read(value, isForm: false, out var errors);
        return errors;
    }
}

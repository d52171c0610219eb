using Admin.Api.PythonPair.Input;
using ProductPlatform.Catalogue;

namespace ProductPlatform.UnitTests.DjangoApi;

public sealed class TextFieldTests
{
    [Fact]
    public void Text_of_200_code_points_is_allowed()
    {
        var text = string.Concat(Enumerable.Repeat("😀", 200));
        Assert.Equal(text, TextField.Read(new(FieldKind.Text, text), ProductMembers.Title, out var errors));
        Assert.Empty(errors);
    }

    [Fact]
    public void Length_is_measured_after_trimming()
    {
        TextField.Read(new(FieldKind.Text, new string(' ', 300) + "a"), ProductMembers.Title, out var errors);
        Assert.Empty(errors);
    }

    [Fact]
    public void A_text_can_have_three_errors_at_once()
    {
        Assert.Equal(
            [
                "Ensure this field has no more than 200 characters.",
                "Null characters are not allowed.",
                "Surrogate characters are not allowed: U+D800.",
            ],
            Refuse(new(FieldKind.Text, new string('a', 201) + "\0\ud800"))
        );
    }

    [Fact]
    public void A_number_is_used_as_text()
    {
        Assert.Equal("12", TextField.Read(new(FieldKind.Number, "12"), ProductMembers.Title, out var errors));
        Assert.Empty(errors);
    }

    [Theory]
    [InlineData((int)FieldKind.Missing, "", "This field is required.")]
    [InlineData((int)FieldKind.Null, "", "This field may not be null.")]
    [InlineData((int)FieldKind.Other, "", "Not a valid string.")]
    [InlineData((int)FieldKind.Text, "", "This field may not be blank.")]
    [InlineData((int)FieldKind.Text, " \u001f ", "This field may not be blank.")]
    public void A_value_that_is_not_text_has_one_error(int kind, string text, string reason)
    {
        Assert.Equal([reason], Refuse(new((FieldKind)kind, text)));
    }

    private static string[] Refuse(FieldValue value)
    {
        TextField.Read(value, ProductMembers.Title, out var errors);
        return errors;
    }
}

using Admin.Application.Products.Bulk;

namespace ProductPlatform.UnitTests.Products;

public sealed class BulkTitleTests
{
    [Theory]
    [InlineData("M\u00fcsli", "\u00fc", "Muesli")]
    [InlineData("Mu\u0308sli", "\u00fc", "Muesli")]
    [InlineData("M\u00fcsli", "u\u0308", "Muesli")]
    [InlineData("Mu\u0308sli", "x", "Mu\u0308sli")]
    public void A_letter_with_an_accent_is_replaced_in_every_Unicode_normal_form(string title, string find, string expected) =>
        Assert.Equal(expected, new BulkChange { Find = find, Replacement = "ue" }.Title(title, out _));
}

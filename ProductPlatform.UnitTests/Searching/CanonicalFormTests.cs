using ProductPlatform.Catalogue;

namespace ProductPlatform.UnitTests.Searching;

public sealed class CanonicalFormTests
{
    [Theory]
    [InlineData("caf\u00E9 😀", "cafe\u0301 😀")]
    [InlineData("\uD55C", "\u1112\u1161\u11AB")]
    [InlineData("\u00E9\uFFFE\u00E9", "e\u0301\uFFFEe\u0301")]
    public void Text_is_converted_between_both_forms(string composed, string decomposed)
    {
        Assert.Equal(composed, CanonicalForm.Compose(decomposed));
        Assert.Equal(decomposed, CanonicalForm.Decompose(composed));
    }

    [Fact]
    public void Lone_surrogates_are_replaced() => Assert.Equal("\uFFFD\u00E9\uFFFD", CanonicalForm.Compose("\uDC00e\u0301\uD800"));
}

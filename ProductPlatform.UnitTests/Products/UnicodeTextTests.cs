using ProductPlatform.Catalogue;

namespace ProductPlatform.UnitTests.Products;

public sealed class UnicodeTextTests
{
    [Theory]
    [InlineData(" \t\r\n\v\fa b\u00a0\u2003\u3000", "a b")]
    [InlineData("\u001c\u001d\u001e\u001fa\u0085\u2028\u2029", "a")]
    [InlineData("\u200ba\u200b", "\u200ba\u200b")]
    [InlineData("\ufeffa", "\ufeffa")]
    [InlineData("\0a\0", "\0a\0")]
    [InlineData("", "")]
    [InlineData("   ", "")]
    public void Text_is_trimmed_as_in_Python(string text, string expected) => Assert.Equal(expected, UnicodeText.Trim(text));

    [Theory]
    [InlineData("abc", 3)]
    [InlineData("😀", 1)]
    [InlineData("a😀b😀", 4)]
    [InlineData("", 0)]
    public void Length_is_counted_in_code_points(string text, int expected) => Assert.Equal(expected, UnicodeText.Length(text));

    // Attributes store text as UTF-8, which can't contain lone surrogates, so these tests create their text themselves.
    [Fact]
    public void A_lone_surrogate_counts_as_one()
    {
        Assert.Equal(1, UnicodeText.Length("\ud83d"));
        Assert.Equal(2, UnicodeText.Length("\ude00\ud83d"));
    }

    [Fact]
    public void A_lone_surrogate_is_found()
    {
        Assert.Null(UnicodeText.FindLoneSurrogate("a😀"));
        Assert.Equal('\ud83d', UnicodeText.FindLoneSurrogate("a\ud83d"));
        Assert.Equal('\ude00', UnicodeText.FindLoneSurrogate("\ude00a"));
        Assert.Equal('\ud800', UnicodeText.FindLoneSurrogate("😀\ud800x"));
    }
}

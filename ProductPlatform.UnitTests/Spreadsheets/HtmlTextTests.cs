using Admin.Api.Fields;

namespace ProductPlatform.UnitTests.Spreadsheets;

public sealed class HtmlTextTests
{
    [Theory]
    [InlineData("Salt &amp; pepper", "Salt & pepper")]
    [InlineData("Kid&#8217;s &#x1F600; &frac12; &Eacute;&#146; &apos;", "Kid’s 😀 ½ É’ '")]
    [InlineData("&amp;lt;b&gt;", "&lt;b>")]
    [InlineData("AT&T a&copy=1 R&D; &notes; &#; <b>", "AT&T a&copy=1 R&D; &notes; &#; <b>")]
    public void Only_complete_entities_are_decoded(string text, string expected) => Assert.Equal(expected, HtmlText.DecodeEntities(text));
}

using ProductPlatform.Web.Pages;

namespace ProductPlatform.UnitTests.Pages;

public sealed class PageMarkdownTests
{
    [Theory]
    [InlineData("<script>a</script>", "<p>&lt;script&gt;a&lt;/script&gt;</p>")]
    [InlineData("[a *b*](javascript:go())", "<p>a <em>b</em></p>")]
    [InlineData("[a](java&#115;cript:go())", "<p>a</p>")]
    [InlineData("[a][1]\n\n[1]: data:text/html,b", "<p>a</p>")]
    [InlineData("<javascript:go()>", "<p>javascript:go()</p>")]
    [InlineData("![a](https://example.org/a.png)", "<p><a href=\"https://example.org/a.png\">a</a></p>")]
    [InlineData("[a](/pages/b) [c](tel:1)", "<p><a href=\"/pages/b\">a</a> <a href=\"tel:1\">c</a></p>")]
    [InlineData("Street 1\nTown", "<p>Street 1<br />Town</p>")]
    [InlineData("# a\n#### b\n# c", "<h2>a</h2><h3>b</h3><h2>c</h2>")]
    public void A_text_has_no_HTML_pictures_or_script_links(string text, string html) =>
        Assert.Equal(html, PageMarkdown.Render(text).Value!.ReplaceLineEndings(""));

    [Fact]
    public void A_text_that_is_nested_too_deeply_appears_as_it_is() =>
        Assert.EndsWith("&gt; a</p>", PageMarkdown.Render(new string('>', 20_000) + " a").Value, StringComparison.Ordinal);
}

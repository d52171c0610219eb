using System.Text.Encodings.Web;
using Main.Api.Storefront;

namespace ProductPlatform.UnitTests.Pages;

public sealed class LinkedTextTests
{
    [Theory]
    [InlineData("See https://a.example/?b=1&c.", """See <a href="https://a.example/?b=1&amp;c">https://a.example/?b=1&amp;c</a>.""")]
    [InlineData("(www.a.example/b_(c))", """(<a href="https://www.a.example/b_(c)">www.a.example/b_(c)</a>)""")]
    [InlineData("Ask me@a.example!", """Ask <a href="mailto:me@a.example">me@a.example</a>!""")]
    [InlineData("http://a.example\"><b>", """<a href="http://a.example">http://a.example</a>&quot;&gt;&lt;b&gt;""")]
    [InlineData("javascript:alert(1) https://. 2@4.50 {0}", "javascript:alert(1) https://. 2@4.50 {0}")]
    public void Addresses_become_links_and_all_else_stays_text(string text, string html)
    {
        using var writer = new StringWriter();

        LinkedText.Create(text).WriteTo(writer, HtmlEncoder.Default);

        Assert.Equal(html, writer.ToString());
    }
}

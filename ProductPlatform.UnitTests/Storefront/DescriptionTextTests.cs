using System.Net;
using System.Text.Encodings.Web;
using System.Text.RegularExpressions;
using CsCheck;
using Main.Api.Storefront;
using ProductPlatform.Fixtures.Typing;
using ProductPlatform.Web.Texts;

namespace ProductPlatform.UnitTests.Storefront;

public sealed partial class DescriptionTextTests
{
    [Theory]
    [InlineData("**Teak**, 1960s\r\nOiled\n\n\nGood", "<p><strong>Teak</strong>, 1960s<br>Oiled</p><p>Good</p>")]
    [InlineData("Sizes:\n- small\n• **large**\nAsk us", "<p>Sizes:</p><ul><li>small</li><li><strong>large</strong></li></ul><p>Ask us</p>")]
    [InlineData("3. Mai\n17. Mai", """<ol><li value="3">Mai</li><li value="17">Mai</li></ol>""")]
    [InlineData("**Ask me@a.example**", """<p><strong>Ask <a href="mailto:me@a.example">me@a.example</a></strong></p>""")]
    [InlineData("重要**ご注意：**返品不可", "<p>重要<strong>ご注意：</strong>返品不可</p>")]
    [InlineData("Teak\n\nIKEA كرسي من الخشب", """<p dir="ltr">Teak</p><p dir="rtl">IKEA كرسي من الخشب</p>""")]
    public void Bold_words_and_lists_get_their_form(string text, string html) => Assert.Equal(html, WebUtility.HtmlDecode(Render(text)));

    [Fact]
    public void Other_signs_stay_as_they_were_typed() =>
        Gen.OneOf(
                Words.Any,
                Gen.OneOf("10*20*30", "10**20**30", "Kund*innen", "*****", "** x", "<b>", "&amp;", "# 4", "[a](b)", "_c_", "\\", "{0}")
            )
            .Joined(" ", 1, 8)
            .Select(Gen.OneOf("", "* ", "- ", "1. ", "> "), (line, start) => start + line)
            .ForAll(text =>
            {
                Assert.Equal(text, WebUtility.HtmlDecode(Paragraph.Replace(Render(text), "")));
                Assert.Equal(text, DescriptionText.ToPlain(text));
            });

    [Fact]
    public void Each_paragraph_of_a_page_has_the_direction_of_its_words()
    {
        var html = PageMarkdown.Render("We ship worldwide.\n\nللطلب https://furniture.example/orders اليوم\n\n- שלום\n- עולם").ToString();

        Assert.Equal(["ltr", "rtl", "rtl"], html.Split("dir=\"").Skip(1).Select(rest => rest[..3]));
    }

    private static string Render(string text)
    {
        using var writer = new StringWriter();
        DescriptionText.Render(text, country: null).WriteTo(writer, HtmlEncoder.Default);
        return writer.ToString();
    }

    [GeneratedRegex("^<p[^>]*>|</p>$", RegexOptions.None, 5000)]
    private static partial Regex Paragraph { get; }
}

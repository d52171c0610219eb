using Admin.Importing.Descriptions;

namespace ProductPlatform.UnitTests.Spreadsheets;

public sealed class HtmlTextTests
{
    [Theory]
    [InlineData("1<sup>1</sup>/<sub>2</sub> in", "1 1/2 in")]
    [InlineData("1 <sup>3</sup>&frasl;<sub>16</sub> and <sup>1</sup>/<sub>4</sub>", "1 3⁄16 and 1/4")]
    [InlineData("2<sup>1/2</sup>", "2 1/2")]
    [InlineData("5 m<sup>2</sup>, 9 m<sup><span>3</span></sup>/h, H<sub>2</sub>O", "5 m², 9 m³/h, H₂O")]
    [InlineData("10<sup>-3</sup> 10<sup>1.5</sup> 2<sup>n</sup>", "10⁻³ 10^1.5 2ⁿ")]
    [InlineData("1<sup>st</sup> Oak<sup>®</sup> <sup>$</sup>19<sup>.99</sup>", "1st Oak® $19.99")]
    public void Raised_and_lowered_numbers_keep_their_value(string html, string expected) => Assert.Equal(expected, Convert(html));

    [Theory]
    [InlineData("<details><summary>Care</summary>Wipe dry</details>Oak", "Care\nWipe dry\nOak")]
    [InlineData("<section>A</section><article>B<figcaption>C</figcaption></article><header>D</header>", "A\nB\nC\nD")]
    [InlineData("<section><div>A</div></section>B", "A\nB")]
    [InlineData("<dl><dt>A<dd>B</dl>C</br>D", "A\nB\nC\nD")]
    [InlineData("<p>A\nB</p><pre>C\nD</pre>E", "A B\n\nC\nD\nE")]
    [InlineData("<b>O</b>a<span>k</span>", "Oak")]
    public void Blocks_separate_words(string html, string expected) => Assert.Equal(expected, Convert(html));

    [Theory]
    [InlineData("<ol><li>A<li><p>B</p></ol>", "1. A\n2. B")]
    [InlineData("<ol start=4><li>A</li><li hidden>x</li><li>B</li><li value=9>C</li></ol>", "4. A\n5. B\n9. C")]
    [InlineData("<ol><li>A<ul><li>a</li></ul></li><li>B</li></ol>", "1. A\n\n• a\n\n2. B")]
    [InlineData("<ul><li><div>A</div></li><li><img></li></ul>B", "• A\n\nB")]
    public void Lists_keep_their_markers(string html, string expected) => Assert.Equal(expected, Convert(html));

    [Theory]
    [InlineData("<caption>Sizes</caption><tr><th>S<th>M<th>L<tr><td>1 2<td><td>3", "Sizes\nS | M | L\n1 2 | | 3")]
    [InlineData("<tr>\n<td><p>Weight</p></td>\n<td><p>2 kg</p></td>\n<td></td></tr>", "Weight | 2 kg")]
    [InlineData("<tr><td><img></td><td>Weight:</td><td>2 kg</td></tr>", "Weight: 2 kg")]
    [InlineData("<tr><td>A<br>B</td><td>C</td></tr>", "A\nB\nC")]
    public void Table_cells_stay_apart(string rows, string expected) => Assert.Equal(expected, Convert($"<table>{rows}</table>"));

    [Theory]
    [InlineData("<del>$20</del><s>$19</s><strike>$18</strike>")]
    [InlineData("<span style='text-decoration: line-through'>$20</span>")]
    [InlineData("<head><title>x</title></head><!-- x -->")]
    [InlineData("<template><p>x</p></template><svg><title/><text>x</text></svg>")]
    [InlineData("<iframe>x</iframe><noscript><p>x</p></noscript><video>No player</video>")]
    [InlineData("<div hidden><div>x</div>x</div>")]
    [InlineData("<div><span style='color: red; DISPLAY : none'>x</div>")]
    [InlineData("<p hidden>x<p>")]
    [InlineData("<img hidden><iframe src='a'/><svg/><p style='--display:none'>")]
    public void Invisible_and_struck_out_text_is_left_out(string html) => Assert.Equal("$15", Convert(html + "$15"));

    [Theory]
    [InlineData("Size <M>", "Size <M>")]
    [InlineData("a < b & c > d", "a < b & c > d")]
    [InlineData("<P>Size <S>, <M> or <L/XL><BR>\r\n<B>a < b", "Size <S>, <M> or <L/XL>\na < b")]
    [InlineData("&frac12; l", "½ l")]
    public void Angle_brackets_that_are_no_markup_stay(string text, string expected) => Assert.Equal(expected, Convert(text));

    [Theory]
    [InlineData("Salt &amp; pepper", "Salt & pepper")]
    [InlineData("Kid&#8217;s &#x1F600; &frac12; &Eacute;&#146; &apos;", "Kid’s 😀 ½ É’ '")]
    [InlineData("&amp;lt;b&gt;", "&lt;b>")]
    [InlineData("AT&T a&copy=1 R&D; &notes; &#; <b>", "AT&T a&copy=1 R&D; &notes; &#; <b>")]
    public void Only_complete_entities_are_decoded(string text, string expected) => Assert.Equal(expected, HtmlText.DecodeEntities(text));

    private static string Convert(string text) => HtmlText.IsHtml(text) ? HtmlText.ToPlainText(text) : text;
}

using System.Text.RegularExpressions;
using Admin.Api.Dashboard.TextPages;
using AngleSharp.Html.Parser;
using CsCheck;
using Main.Api.Storefront;
using Microsoft.Extensions.Time.Testing;
using ProductPlatform.Fixtures.Typing;
using ProductPlatform.Web.Texts;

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

    [Theory]
    [InlineData("3. Mai\n17. Mai\n18. Mai", """<ol start="3"><li>Mai</li><li value="17">Mai</li><li>Mai</li></ol>""")]
    [InlineData("1. Mai\n1. Juni", """<ol><li>Mai</li><li value="1">Juni</li></ol>""")]
    [InlineData("Kund*innen und Händler*innen, 10*20*30 cm", "<p>Kund*innen und Händler*innen, 10*20*30 cm</p>")]
    [InlineData("*Für Kund*innen* **Wasch**bar", "<p><em>Für Kund*innen</em> <strong>Wasch</strong>bar</p>")]
    [InlineData("a**b c**d", "<p>a**b c**d</p>")]
    [InlineData("这是**重点**内容", "<p>这是<strong>重点</strong>内容</p>")]
    [InlineData("Mon | Tue", "<p>Mon | Tue</p>")]
    public void Typed_numbers_and_asterisks_stay(string text, string html) => Assert.Equal(html, Render(text));

    [Theory]
    [InlineData("[a](www.a.example/b)", """<a href="https://www.a.example/b">a</a>""")]
    [InlineData("[a](me@a.example)", """<a href="mailto:me@a.example">a</a>""")]
    [InlineData("[**a**](tel:+49 (0)30 1234)", """<a href="tel:+49301234"><strong>a</strong></a>""")]
    [InlineData("[a](mailto:me@a.example?subject=A mug)", """<a href="mailto:me@a.example?subject=A%20mug">a</a>""")]
    [InlineData("[a](https://a.example \"Title\")", """<a href="https://a.example">a</a>""")]
    [InlineData("[www.a.example](https://b.example)", """<a href="https://b.example">www.a.example</a>""")]
    [InlineData("[a](market)", "a (market)")]
    [InlineData("To a_b@a.example.", """To <a href="mailto:a_b@a.example">a_b@a.example</a>.""")]
    [InlineData("**www.a.example/_b_/c**", """<strong><a href="https://www.a.example/_b_/c">www.a.example/_b_/c</a></strong>""")]
    [InlineData("_www.a.example_", """<em><a href="https://www.a.example">www.a.example</a></em>""")]
    [InlineData("`[a](tel:1 2) me@a.example`", "<code>[a](tel:1 2) me@a.example</code>")]
    public void Links_are_completed_and_never_cut(string text, string html) => Assert.Equal($"<p>{html}</p>", Render(text));

    [Theory]
    [InlineData("Delivery\n-----\nText", "<h2>Delivery</h2><p>Text</p>")]
    [InlineData("Ada Ltd\nStreet 1\n-----\nText", "<p>Ada Ltd<br />Street 1</p><hr /><p>Text</p>")]
    [InlineData("> Lovely\n\n+ mugs\n+ bowls", "<blockquote><p>Lovely</p></blockquote><ul><li>mugs</li><li>bowls</li></ul>")]
    [InlineData("- 2 mugs\n    - blue", "<ul><li>2 mugs<ul><li>blue</li></ul></li></ul>")]
    [InlineData("___very___ **(*)**", "<p><em><strong>very</strong></em> <strong>(*)</strong></p>")]
    public void Deliberate_marks_keep_their_meaning(string text, string html) => Assert.Equal(html, Render(text));

    [Fact]
    public void A_pasted_legal_text_keeps_each_of_its_signs()
    {
        var lines = Gen.OneOf(
            Words.Any.Joined(" ", 1, 4),
            Gen.Select(Words.Any, Words.Any, Gen.OneOf("(*)", "[*]", "(**)"), (one, other, mark) => $"{one} {mark}/{other} {mark}"),
            Gen.Select(Gen.OneOf("> ", ">", "+ ", ">= "), Gen.OneOf("50 €", "€50", "CHF 7.50", "2 kg"), Words.Any, (sign, amount, word) =>
                $"{sign}{amount}: {word}"
            ),
            Words.Any.Select(word => $"{word}: ___/___/_____")
        );
        var paragraphs = Gen.Select(Gen.OneOf("", "\t", "    "), lines.Joined("\n", 1, 4), (indent, text) => indent + text);

        Gen.Select(paragraphs.Joined("\n\n", 1, 3), Gen.OneOf("", "\n\n* incl. VAT"), (text, note) => text + note)
            .ForAll(
                text =>
                {
                    var page = new HtmlParser().ParseDocument($"{PageMarkdown.Render(text)}").Body!;
                    Assert.Equal(Regex.Replace(text, @"\s", ""), Regex.Replace(page.TextContent, @"\s", ""));
                    Assert.Empty(page.QuerySelectorAll(":not(p, br)"));
                },
                count: 500
            );
    }

    [Fact]
    public void A_text_that_takes_seconds_is_given_up()
    {
        var time = new FakeTimeProvider { AutoAdvanceAmount = TimeSpan.FromMilliseconds(10) };
        var start = time.GetUtcNow();

        Assert.NotNull(PageMarkdown.TryRender("[a](/b)", country: null, time));
        Assert.Null(PageMarkdown.TryRender(string.Concat(Enumerable.Repeat("[a](", 24_000)), country: null, time));
        Assert.InRange(time.GetUtcNow() - start, TimeSpan.FromSeconds(2), TimeSpan.FromSeconds(3));
    }

    [Fact]
    public void A_page_is_rendered_once_for_each_text_and_country()
    {
        var pages = new RenderedPages();
        var first = pages.Get(1, "Text", "DE");

        Assert.Same(first, pages.Get(1, "Text", "DE"));
        Assert.NotSame(first, pages.Get(1, "Text", "CH"));
        Assert.Equal("<p>Other</p>\n", pages.Get(1, "Other", "CH").Value);
    }

    [Fact]
    public void A_table_has_no_inline_styles() =>
        Assert.Equal(
            """<table tabindex="0"><thead><tr><th>To</th><th class="right">Price</th></tr></thead><tbody><tr>"""
                + """<td><a href="https://www.a.example">www.a.example</a></td><td class="right">4</td></tr></tbody></table>""",
            Render("|To|Price|\n|:-|-:|\n|www.a.example|4|")
        );

    [Fact]
    public void A_short_text_cannot_become_a_huge_table()
    {
        var text = $"{new string('|', 2000)}\n|-|-|\n{string.Concat(Enumerable.Repeat("|a\n", 2000))}";

        Assert.InRange(Render(text).Length, text.Length, 5 * text.Length);
    }

    [Theory]
    [InlineData("Købsvilkår", "kobsvilkar")]
    [InlineData("Größen & Maße ❤", "grossen-masse")]
    [InlineData("Łódź, Þórr", "lodz-thorr")]
    [InlineData("Cafe\u0301s", "cafes")]
    [InlineData("Доставка и оплата", "dostavka-i-oplata")]
    [InlineData("Щщщщщщщ Щщщщщщщ Щщщщщщщ", "shchshchshchshchshchshchshch-shchshchshchshchshchshchshch")]
    public void The_address_of_a_page_has_all_letters_of_its_title(string title, string slug) => Assert.Equal(slug, Slugs.Create(title));

    private static string Render(string text) => PageMarkdown.Render(text).Value!.ReplaceLineEndings("");
}

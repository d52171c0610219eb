using System.Net;
using System.Text.RegularExpressions;
using Admin.Importing.Descriptions;
using AngleSharp.Html.Parser;
using Xunit.Abstractions;

namespace ProductPlatform.UnitTests.Spreadsheets;

public sealed partial class HtmlFuzzTests(ITestOutputHelper output)
{
    private static readonly string[] Pieces =
    [
        .. "<|>|</|/>|<!--|-->|<![CDATA[|<?|<!DOCTYPE|&|&#|&#x|;|&amp;|&#0;|&#xD800;|&#1114112;|&lt|=|'|\"| |\n|\r|\r\n|\0|\u00A0".Split(
            '|'
        ),
        .. "a|1|2|/|-|:|😀|<M>|<S>|<p| hidden| style='display:none'|<ol start=2147483647>|<li value=-1>|<br>".Split('|'),
        .. "[|]|[[|]]|[/|[a]|[/a]|[a_b|[a_b]|[/a_b]|[tab title=\"|[/tab]|[embed]|[/embed]|//a|[raw]|[/raw]|QQ==".Split('|'),
        .. "p li ol ul td tr table sup sub s pre svg title script iframe textarea plaintext"
            .Split(' ')
            .SelectMany(name => new[] { $"<{name}>", $"</{name}>" }),
    ];

    /// <summary>Each one separates its content, @, from its neighbors.</summary>
    private static readonly string[] Blocks =
    [
        .. "div section article blockquote pre summary figcaption header".Split(' ').Select(name => $"<{name} title='>'>@</{name}>"),
        "<ul><li>@</li></ul>",
        "<OL><LI>@</OL>",
        "<table><tr><td>@</td><td></td></tr></table>",
        "[vc_row][vc_column width=\"1/2\"]@[/vc_column][/vc_row]",
        "<br>[gallery ids=1,2]<b>@</b><hr>",
    ];

    private static readonly string[] Invisible =
    [
        "<script>if(a<b)'<p>secret'</script>",
        "<!-- <p>secret -->",
        "<div hidden><div>secret</div>secret</div>",
        "<del>secret</del>",
        "<svg><g/><text>secret</text></svg>",
        "[vc_raw_html]c2VjcmV0[/vc_raw_html]",
    ];

    [Fact]
    public void Generated_descriptions_become_plain_text() =>
        Fuzzing.Run(
            output,
            cases: 1000,
            Exactly_the_visible_words_remain,
            Any_text_becomes_tidy_and_bounded,
            Characters_are_those_of_a_parsed_document,
            Encoded_text_is_read_back
        );

    private static void Exactly_the_visible_words_remain(Random random)
    {
        List<string> words = [];
        var html = CreateBlock(random, words, depth: 4);

        var text = HtmlText.ToPlainText(Shortcodes.Remove(html), hasOwnLines: random.Next(2) == 0);

        Assert.Equal(words, text.Split(' ', '\n').Where(word => !Layout.IsMatch(word)));
    }

    private static void Any_text_becomes_tidy_and_bounded(Random random)
    {
        var html = random.Join(40, () => random.Pick(Pieces));

        var withoutShortcodes = Shortcodes.Remove(html);
        var text = HtmlText.ToPlainText(random.Pick(html, withoutShortcodes), hasOwnLines: random.Next(2) == 0);

        Assert.InRange(withoutShortcodes.Length, 0, html.Length);
        Assert.InRange(HtmlText.DecodeEntities(html).Length, 0, html.Length);
        Assert.InRange(text.Length, 0, 3 * html.Length);
        Assert.DoesNotMatch(Untidy, text);
    }

    /// <summary>Compares broken markup with the tree of AngleSharp's parser, for elements that neither hide nor add characters.</summary>
    private static void Characters_are_those_of_a_parsed_document(Random random)
    {
        var pieces = "<p>|</p>|<div>|</div>|<b>|</b>|<br/>|<a href='|'|>|< |<!--|-->|&amp|&#65|;|x|é| |\r\n|<style>|</style>".Split('|');
        var html = "<p>" + random.Join(20, () => random.Pick(pieces));
        using var document = new HtmlParser().ParseDocument(html);
        foreach (var style in document.QuerySelectorAll("style"))
            style.Remove();

        Assert.Equal(string.Concat(document.Body!.TextContent.Split()), string.Concat(HtmlText.ToPlainText(html).Split()));
    }

    private static void Encoded_text_is_read_back(Random random)
    {
        var text = random.Join(10, () => random.Pick("<p>", "</p>", "&", "&amp;", "é", "😀", "'", "\"", "a b", "[new]", "[2 pack]", "1"));
        var encoded = WebUtility.HtmlEncode(text);

        Assert.Equal(text, HtmlText.DecodeEntities(encoded));
        Assert.Equal(text, HtmlText.ToPlainText(Shortcodes.Remove($"<p>{encoded}</p>")));
    }

    private static string CreateBlock(Random random, List<string> words, int depth)
    {
        var hasWord = depth == 0 || random.Next(3) == 0;
        if (hasWord)
            words.Add($"word{words.Count}");

        var content = hasWord ? words[^1] : "";
        content +=
            depth == 0
                ? ""
                : random.Join(3, () => CreateBlock(random, words, depth - 1) + random.Pick("", " ", "\n", random.Pick(Invisible)));
        return random.Pick(Blocks).Replace("@", content, StringComparison.Ordinal);
    }

    [GeneratedRegex(@"^(?:•|\||[0-9]+\.|)$", RegexOptions.None, 5000)]
    private static partial Regex Layout { get; }

    [GeneratedRegex(@"\A\s|\s\z|  | \n|\n |\n\n\n|[^\S \n]", RegexOptions.None, 5000)]
    private static partial Regex Untidy { get; }
}

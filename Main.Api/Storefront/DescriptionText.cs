using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Html;

namespace Main.Api.Storefront;

/// <summary>
/// Shows a product's description with paragraphs, links, <c>**bold**</c> and lists. Descriptions also come from tables and other programs,
/// so the other signs of Markdown stay text.
/// </summary>
internal static partial class DescriptionText
{
    private enum Kind
    {
        Blank,
        Text,
        Bullet,
        Number,
    }

    /// <param name="country">The shop's country, which completes local phone numbers.</param>
    internal static IHtmlContent Render(string text, string? country)
    {
        var html = new HtmlContentBuilder();
        var hasDirections = TextDirection.HasRightToLeft(text);
        foreach (var block in Divide(ReadLines(text)))
        {
            var tag = block[0].Kind switch
            {
                Kind.Bullet => "ul",
                Kind.Number => "ol",
                _ => "p",
            };
            var direction = hasDirections ? TextDirection.Find(string.Join(' ', block.Select(line => line.Text))) : null;
            html.AppendHtml(direction is null ? $"<{tag}>" : $"""<{tag} dir="{direction}">""");
            foreach (var (index, line) in block.Index())
            {
                if (line.Kind == Kind.Text)
                    html.AppendHtml(index == 0 ? "" : "<br>");
                else
                    html.AppendHtml(line.Kind == Kind.Number ? $"""<li value="{line.Number}">""" : "<li>");
                AppendLine(html, line.Text, country);
                html.AppendHtml(line.Kind == Kind.Text ? "" : "</li>");
            }

            html.AppendHtml($"</{tag}>");
        }

        return html;
    }

    /// <summary>Returns the text without the marks of bold words, for search engines and link previews.</summary>
    internal static string? ToPlain(string? text) => text is null ? null : Bold.Replace(text, "$1");

    /// <summary>A list needs two items, because a single line such as "* incl. VAT" or "- 20 %" is none.</summary>
    private static IEnumerable<Line> ReadLines(string text)
    {
        var typed = text.ReplaceLineEndings("\n").Split('\n', StringSplitOptions.TrimEntries);
        var lines = Array.ConvertAll(typed, ReadLine);
        return lines.Select(
            (line, index) =>
                line.Kind is Kind.Blank || Continues(line, index - 1) || Continues(line, index + 1)
                    ? line
                    : new Line(Kind.Text, typed[index])
        );

        bool Continues(Line line, int neighbor) => lines.ElementAtOrDefault(neighbor)?.Kind == line.Kind;
    }

    private static Line ReadLine(string text)
    {
        if (ListMark.Match(text) is not { Success: true } mark)
            return new Line(text.Length == 0 ? Kind.Blank : Kind.Text, text);

        var number = mark.Groups[1];
        return new Line(number.Success ? Kind.Number : Kind.Bullet, text[mark.Length..], number.Value);
    }

    private static IEnumerable<List<Line>> Divide(IEnumerable<Line> lines)
    {
        List<List<Line>> blocks = [];
        foreach (var line in lines)
        {
            if (blocks is [.., var last] && last[0].Kind == line.Kind)
                last.Add(line);
            else
                blocks.Add([line]);
        }

        return blocks.Where(block => block[0].Kind != Kind.Blank);
    }

    private static void AppendLine(HtmlContentBuilder html, string text, string? country)
    {
        // Every second part was between the marks.
        foreach (var (index, part) in Bold.Split(text).Index())
        {
            var isBold = index % 2 == 1;
            html.AppendHtml(isBold ? "<strong>" : "").AppendHtml(LinkedText.Create(part, country)).AppendHtml(isBold ? "</strong>" : "");
        }
    }

    /// <summary>A year that ends a sentence is no number of an item.</summary>
    [GeneratedRegex(@"^(?:[-*•]|([1-9][0-9]?)\.)\s+", RegexOptions.None, 5000)]
    private static partial Regex ListMark { get; }

    /// <summary>Doesn't begin within a word, a number, an address or a row of stars. Scripts without case can join their words.</summary>
    [GeneratedRegex(@"(?<![\p{Ll}\p{Lu}\p{N}*/=])\*\*(?![\s*])((?:[^*\r\n]|\*(?!\*))+)(?<!\s)\*\*(?!\*)", RegexOptions.None, 5000)]
    private static partial Regex Bold { get; }

    private sealed record Line(Kind Kind, string Text, string Number = "");
}

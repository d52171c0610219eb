using System.Text.RegularExpressions;
using Markdig.Renderers.Html;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Admin.Api.Dashboard.Help;

/// <summary>Translates the headings of the guide, and its bold words, which are labels of the dashboard.</summary>
internal static partial class GuideLabels
{
    internal static void Translate(MarkdownDocument document)
    {
        if (Language.Current == Language.English)
            return;

        foreach (var heading in document.OfType<HeadingBlock>())
        {
            if (FindLabel(GetText(heading)) is { } title)
                Replace(heading, heading.Inline!, title);
        }

        foreach (var bold in FindBold(document).ToList())
        {
            var english = string.Concat(bold.Select(part => part is LineBreakInline ? " " : $"{part}"));
            if (Find(english) is { } label)
                Replace(bold, bold, label);
        }
    }

    internal static IEnumerable<EmphasisInline> FindBold(Block block) =>
        GetInlines(block).OfType<EmphasisInline>().Where(emphasis => emphasis.DelimiterCount == 2);

    /// <summary>Returns the words without their markup.</summary>
    internal static string GetText(MarkdownObject part) =>
        string.Join(' ', GetInlines(part).OfType<LiteralInline>().Select(literal => literal.ToString()));

    /// <summary>Markdig finds the inlines of a paragraph or a heading only from its container.</summary>
    private static IEnumerable<Inline> GetInlines(MarkdownObject part) =>
        part is LeafBlock leaf ? leaf.Inline?.Descendants<Inline>() ?? [] : part.Descendants<Inline>();

    private static void Replace(MarkdownObject element, ContainerInline content, string translation)
    {
        content.Clear();
        content.AppendChild(new LiteralInline(translation));
        element.GetAttributes().AddProperty("lang", Language.Current.Code);
    }

    /// <summary>The guide fills the placeholders of a label with examples, as in "Change 3 products".</summary>
    private static string? Find(string english)
    {
        if (FindLabel(english) is { } label)
            return label;

        List<object?> values = [];
        var pattern = Example.Replace(english, example =>
        {
            values.Add(example.Value);
            return $"{{{values.Count - 1}}}";
        });
        return FindLabel(pattern) is { } format ? string.Format(CultureInfo.InvariantCulture, format, [.. values]) : null;
    }

    [GeneratedRegex(@"\d+|Excel|PNG|SVG|you@example\.com", RegexOptions.None, matchTimeoutMilliseconds: 5000)]
    private static partial Regex Example { get; }
}

using System.Text.RegularExpressions;
using Markdig.Renderers.Html;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Admin.Api.Dashboard.Help;

/// <summary>Gives the bold words of the guide, which are labels of the dashboard, the language in which the reader sees them.</summary>
internal static partial class GuideLabels
{
    internal static void Translate(MarkdownDocument document)
    {
        if (Language.Current == Language.English)
            return;

        foreach (var bold in document.Descendants<EmphasisInline>().Where(emphasis => emphasis.DelimiterCount == 2).ToList())
        {
            var english = string.Concat(bold.Select(part => part is LineBreakInline ? " " : $"{part}"));
            if (Find(english) is not { } label)
                continue;

            bold.Clear();
            bold.AppendChild(new LiteralInline(label));
            bold.GetAttributes().AddProperty("lang", Language.Current.Code);
        }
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

using System.Net;
using System.Text.RegularExpressions;

namespace Admin.Api.Dashboard.TextPages;

/// <summary>Finds the parts of a template that the owner hasn't filled in, such as "[Your name]".</summary>
internal static partial class Placeholders
{
    /// <summary>Marks such as [1], [x] and [at] have fewer letters.</summary>
    private const int MinLetters = 3;

    /// <summary>Searches what visitors read, because the brackets of links and pictures are gone there.</summary>
    internal static IEnumerable<string> Find(string markdown) =>
        Bracketed
            .Matches(WebUtility.HtmlDecode(Tag.Replace(PageMarkdown.Render(markdown).ToString(), "")))
            .Select(match => match.Value)
            .Where(text => text.Count(char.IsLetter) >= MinLetters)
            .Distinct();

    [GeneratedRegex(@"\[[^\[\]]{1,500}\]", RegexOptions.None, 5000)]
    private static partial Regex Bracketed { get; }

    [GeneratedRegex("<[^<>]*>", RegexOptions.None, 5000)]
    private static partial Regex Tag { get; }
}

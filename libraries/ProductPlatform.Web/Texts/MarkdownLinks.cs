using System.Text.RegularExpressions;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;
using ProductPlatform.Catalogue;
using ProductPlatform.Text.Links;

namespace ProductPlatform.Web.Texts;

/// <summary>Completes the links of a page, and keeps only those that can't run a script.</summary>
internal static partial class MarkdownLinks
{
    /// <summary>References can repeat a long address, so the size of the result needs a limit.</summary>
    private const int MaxLinks = 1000;

    /// <summary>Markdown allows spaces only in a target between angle brackets. People type them in phone numbers and subjects.</summary>
    internal static string EncloseTargets(string text) =>
        TypedTarget.Replace(text, match =>
            match.Groups["target"] is { Success: true } target ? $"](<{target.Value.Trim()}>)" : match.Value
        );

    internal static void LinkPhoneNumbers(MarkdownDocument document, string? country)
    {
        foreach (var literal in document.Descendants<LiteralInline>().Where(text => !text.ContainsParentOfType<LinkInline>()).ToList())
        {
            var text = literal.Content.ToString();
            var start = 0;
            foreach (var number in PhoneLinks.Find(text, country))
            {
                literal.InsertBefore(new LiteralInline(text[start..number.Index]));
                literal.InsertBefore(
                    new LinkInline(number.Address, "").AppendChild(new LiteralInline(text.Substring(number.Index, number.Length)))
                );
                start = number.Index + number.Length;
            }

            literal.Content.Start += start;
        }
    }

    internal static void Restrict(MarkdownDocument document, string? country)
    {
        var links = document.Descendants<LinkInline>().ToList();
        // The text of a link can look like an address.
        var nested = links.Where(link => link.Parent?.ContainsParentOfType<LinkInline>() == true).ToHashSet();
        foreach (var (index, link) in links.Index())
        {
            var typed = link.Url ?? "";
            link.Title = null;
            if (link.IsImage && index < MaxLinks && MarkdownPictures.TryShow(link))
                continue;

            link.IsImage = false;
            link.Url = TypedLinks.Complete(typed, country);
            if (index >= MaxLinks || nested.Contains(link))
                RemoveLink(link);
            else if (!IsSafe(link.Url))
                RemoveLink(link, shownTarget: IsPlainName(typed) ? typed : null);
            else if (link.FirstChild is null)
                link.AppendChild(new LiteralInline(typed));
        }

        foreach (var link in document.Descendants<AutolinkInline>().Where(link => !link.IsEmail && !IsSafe(link.Url)).ToList())
            link.ReplaceBy(new LiteralInline(link.Url));
    }

    private static void RemoveLink(LinkInline link, string? shownTarget = null)
    {
        if (shownTarget is not null)
            link.AppendChild(new LiteralInline(link.FirstChild is null ? shownTarget : $" ({shownTarget})"));

        link.ReplaceBy(new LiteralInline(""));
    }

    /// <summary>A target without a scheme is probably mistyped. The owner notices that if it stays in the text.</summary>
    private static bool IsPlainName(string target) => target.Length is > 0 and <= ProductDetails.MaxLinkLength && !target.Contains(':');

    private static bool IsSafe(string? address) =>
        address is { Length: > 0 and <= ProductDetails.MaxLinkLength } && (address[0] == '/' || ProductDetails.IsLink(address));

    /// <summary>Also matches code, which stays as it is. A target can have one level of parentheses, and no title.</summary>
    [GeneratedRegex(
        $$"""
            `[^`\n]{1,500}`
            | \]\(
              (?=[ ]?[{{PastedText.DirectionMarks}}]?(?:tel:|mailto:|https?://|www\.|[+(0-9][0-9]|[^\s()@]{1,64}@))
              (?<target>(?>(?:[^\n<>"()]|\([^\n<>"()]{0,100}\)){1,500}))(?<!')
              \)
            """,
        RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture,
        5000
    )]
    private static partial Regex TypedTarget { get; }
}

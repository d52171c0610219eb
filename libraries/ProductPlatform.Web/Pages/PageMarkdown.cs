using System.Net;
using Markdig;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;
using Microsoft.AspNetCore.Html;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Web.Pages;

/// <summary>Renders the text of a page. The result has no raw HTML, no pictures, and only links that can't run a script.</summary>
public static class PageMarkdown
{
    /// <summary>References can repeat a long address, so the size of the result needs a limit.</summary>
    private const int MaxLinks = 1000;

    // People expect the lines of a postal address to stay apart.
    private static readonly MarkdownPipeline Pipeline = new MarkdownPipelineBuilder()
        .DisableHtml()
        .UseAutoLinks()
        .UseSoftlineBreakAsHardlineBreak()
        .Build();

    public static HtmlString Render(string text)
    {
        try
        {
            var document = Markdown.Parse(text, Pipeline);
            RestrictLinks(document);
            NestHeadings(document);
            return new HtmlString(document.ToHtml(Pipeline));
        }
        catch (ArgumentException)
        {
            // Markdig refuses elements that are nested too deeply.
            return new HtmlString($"<p>{WebUtility.HtmlEncode(text)}</p>");
        }
    }

    private static void RestrictLinks(MarkdownDocument document)
    {
        foreach (var (index, link) in document.Descendants<LinkInline>().ToList().Index())
        {
            link.IsImage = false;
            link.Title = null;
            if (index >= MaxLinks || !IsSafe(link.Url))
                link.ReplaceBy(new LiteralInline(""));
            else if (link.FirstChild is null)
                link.AppendChild(new LiteralInline(link.Url!));
        }

        foreach (var link in document.Descendants<AutolinkInline>().Where(link => !link.IsEmail && !IsSafe(link.Url)).ToList())
            link.ReplaceBy(new LiteralInline(link.Url));
    }

    private static bool IsSafe(string? address) =>
        address is { Length: > 0 and <= ProductDetails.MaxLinkLength } && (address[0] == '/' || ProductDetails.IsLink(address));

    /// <summary>The title is the only first-level heading, and screen readers expect no level to be left out.</summary>
    private static void NestHeadings(MarkdownDocument document)
    {
        const int deepest = 6;
        Stack<int> open = [];
        foreach (var heading in document.Descendants<HeadingBlock>())
        {
            while (open.TryPeek(out var level) && level >= heading.Level)
                open.Pop();

            open.Push(heading.Level);
            heading.Level = Math.Min(open.Count + 1, deepest);
        }
    }
}

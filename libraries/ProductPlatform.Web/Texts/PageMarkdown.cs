using System.Net;
using Markdig;
using Markdig.Extensions.Tables;
using Markdig.Parsers;
using Markdig.Renderers.Html;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;
using Microsoft.AspNetCore.Html;
using ProductPlatform.Text.Languages;

namespace ProductPlatform.Web.Texts;

/// <summary>Renders the text of a page. The result has no raw HTML, only the shop's pictures, and only links that can't run a script.</summary>
public static class PageMarkdown
{
    /// <summary>Each row of a table is filled up to the longest one, so a short text could have millions of cells.</summary>
    private const int MaxCells = 5000;

    private static readonly MarkdownPipeline WithTables = CreateBuilder().UsePipeTables().Build();
    private static readonly MarkdownPipeline WithoutTables = CreateBuilder().Build();

    /// <param name="country">The shop's country, which completes local phone numbers in links.</param>
    public static HtmlString Render(string text, string? country = null) => Render(text, country, context: null);

    /// <summary>Returns null for a text that takes seconds.</summary>
    public static HtmlString? TryRender(string text, string? country, TimeProvider time)
    {
        // The first use compiles the parsers, which must not count.
        Render("**a** www.example.com");
        var deadline = new RenderDeadline(time);
        try
        {
            var html = Render(text, country, new MarkdownParserContext { Properties = { [typeof(RenderDeadline)] = deadline } });
            deadline.Check();
            return html;
        }
        catch (TimeoutException)
        {
            return null;
        }
    }

    private static HtmlString Render(string text, string? country, MarkdownParserContext? context)
    {
        try
        {
            var pipeline = CountPossibleCells(text) is > 0 and <= MaxCells ? WithTables : WithoutTables;
            var document = Markdown.Parse(MarkdownLinks.EncloseTargets(text), pipeline, context);
            PastedBlocks.Correct(document);
            MarkdownLinks.LinkPhoneNumbers(document, country);
            MarkdownLinks.Restrict(document, country);
            NestHeadings(document);
            KeepNumbers(document);
            AlignTables(document);
            if (TextDirection.HasRightToLeft(text))
                SetDirections(document);
            return new HtmlString(document.ToHtml(pipeline));
        }
        catch (ArgumentException)
        {
            // Markdig refuses elements that are nested too deeply.
            return new HtmlString($"<p>{WebUtility.HtmlEncode(text)}</p>");
        }
    }

    private static MarkdownPipelineBuilder CreateBuilder()
    {
        // People expect the lines of a postal address to stay apart.
        var builder = new MarkdownPipelineBuilder().DisableHtml().UseSoftlineBreakAsHardlineBreak().UseCjkFriendlyEmphasis();
        builder.InlineParsers.Insert(0, new AddressParser());
        builder.InlineParsers.Insert(0, new MarkParser());
        builder.InlineParsers.Insert(0, new RenderDeadline.Parser());
        // Pasted paragraphs are often indented.
        builder.BlockParsers.TryRemove<IndentedCodeBlockParser>();
        builder.BlockParsers.Replace<QuoteBlockParser>(new QuotationParser());
        builder.BlockParsers.Replace<ListBlockParser>(new ListParser());
        return builder;
    }

    private static long CountPossibleCells(string text)
    {
        var bars = text.Split('\n').Select(line => line.AsSpan().Count('|')).Where(count => count > 0).ToList();
        return bars.Count == 0 ? 0 : (long)bars.Count * bars.Max();
    }

    /// <summary>Markdown would count on from the first number, which changes a list of dates such as "3. Mai".</summary>
    private static void KeepNumbers(MarkdownDocument document)
    {
        foreach (var list in document.Descendants<ListBlock>().Where(list => list.IsOrdered))
        {
            var items = list.OfType<ListItemBlock>().ToList();
            foreach (var (previous, item) in items.Zip(items.Skip(1)))
            {
                if (item.Order != previous.Order + 1)
                    item.GetAttributes().AddProperty("value", item.Order.ToString(CultureInfo.InvariantCulture));
            }
        }
    }

    /// <summary>Replaces inline styles, which the content security policy forbids. A wide table scrolls, also with the keyboard.</summary>
    private static void AlignTables(MarkdownDocument document)
    {
        foreach (var table in document.Descendants<Table>())
        {
            table.GetAttributes().AddProperty("tabindex", "0");
            foreach (var (cell, column) in table.OfType<TableRow>().SelectMany(row => row.Zip(table.ColumnDefinitions)))
            {
                if (column.Alignment is TableColumnAlign.Center or TableColumnAlign.Right)
                    cell.GetAttributes().AddClass(column.Alignment == TableColumnAlign.Center ? "centered" : "right");
            }

            table.ColumnDefinitions.Clear();
        }
    }

    /// <summary>A page can have its text in two languages. A list and a table have one direction for all their parts.</summary>
    private static void SetDirections(MarkdownDocument document)
    {
        foreach (var block in document)
        {
            var literals = block is LeafBlock leaf ? leaf.Inline?.Descendants<LiteralInline>() : block.Descendants<LiteralInline>();
            if (TextDirection.Find(string.Join(' ', literals?.Select(literal => literal.Content) ?? [])) is { } direction)
                block.GetAttributes().AddProperty("dir", direction);
        }
    }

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

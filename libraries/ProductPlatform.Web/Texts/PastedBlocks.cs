using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace ProductPlatform.Web.Texts;

/// <summary>Turns the blocks of a pasted text back into paragraphs, where Markdown has mistaken them for headings or lists.</summary>
internal static class PastedBlocks
{
    private const int MaxHeadingLength = 200;

    internal static void Correct(MarkdownDocument document)
    {
        List<Block> blocks = [.. document];
        document.Clear();
        foreach (var block in blocks.SelectMany(Replace))
            document.Add(block);
    }

    private static Block[] Replace(Block block) =>
        block switch
        {
            // A line of hyphens beneath a postal address or a paragraph only ends it.
            HeadingBlock { IsSetext: true } heading when !IsShortLine(heading) => [MoveText(heading), new ThematicBreakBlock(null!)],
            // A single line such as "* incl. VAT" is a footnote.
            ListBlock { BulletType: '*' } and [ListItemBlock and [ParagraphBlock note]] => [MoveText(note, prefix: "* ")],
            _ => [block],
        };

    private static bool IsShortLine(HeadingBlock heading) =>
        !heading.Inline!.Descendants<LineBreakInline>().Any()
        && heading.Inline!.Descendants<LiteralInline>().Sum(text => text.Content.Length) <= MaxHeadingLength;

    private static ParagraphBlock MoveText(LeafBlock source, string prefix = "")
    {
        var text = source.Inline!;
        source.Inline = null;
        return new ParagraphBlock { Inline = new ContainerInline().AppendChild(new LiteralInline(prefix)).AppendChild(text) };
    }
}

using System.Text.RegularExpressions;
using Markdig.Helpers;
using Markdig.Parsers;
using Markdig.Syntax.Inlines;
using ProductPlatform.Text.Links;

namespace ProductPlatform.Web.Texts;

/// <summary>Links the addresses in the text of a page, by the rule of descriptions.</summary>
internal sealed class AddressParser : InlineParser
{
    public AddressParser() =>
        OpeningCharacters = [.. Enumerable.Range(0, char.MaxValue).Select(code => (char)code).Where(TypedLinks.IsLetter)];

    public override bool Match(InlineProcessor processor, ref StringSlice slice)
    {
        if (char.IsAsciiLetterOrDigit(slice.PeekCharExtra(-1)) || TypedLinks.FindAt(slice.Text, slice.Start) is not { } found)
            return false;
        if (found.Length > slice.Length)
            return false;

        var link = new LinkInline { Url = found.Address, IsClosed = true };
        link.AppendChild(new LiteralInline(slice.Text.Substring(found.Index, found.Length)));
        processor.Inline = link;
        slice.Start += found.Length;
        return true;
    }
}

/// <summary>Keeps the marks that Markdown would take for emphasis: in "Kund*innen", "10*20*30 cm", "(*)" and "___/___/_____".</summary>
internal sealed class MarkParser : InlineParser
{
    private const int MinBlankLength = 3;

    public MarkParser() => OpeningCharacters = ['*', '_'];

    public override bool Match(InlineProcessor processor, ref StringSlice slice)
    {
        var count = 1;
        while (slice.PeekChar(count) == slice.CurrentChar)
            count++;

        var (before, after) = (slice.PeekCharExtra(-1), slice.PeekChar(count));
        // Several marks can end the bold beginning of a word.
        var endsEmphasis = count > 1 && processor.Inline?.FirstParentOfType<EmphasisDelimiterInline>() is not null;
        // Scripts that join their words don't count as letters, because their emphasis often stands within a word.
        var isText =
            slice.CurrentChar == '*'
                ? (before, after) is ('(', ')') or ('[', ']')
                    || (!endsEmphasis && TypedLinks.IsLetter(before) && TypedLinks.IsLetter(after))
                : count >= MinBlankLength && !endsEmphasis && !char.IsLetterOrDigit(after);
        if (!isText)
            return false;

        processor.Inline = new LiteralInline(new StringSlice(slice.Text, slice.Start, slice.Start + count - 1));
        slice.Start += count;
        return true;
    }
}

/// <summary>Reads no quotation in "> 50 €: free".</summary>
internal sealed class QuotationParser : QuoteBlockParser
{
    public override BlockState TryOpen(BlockProcessor processor) =>
        SignedAmounts.Begins(processor.Line) ? BlockState.None : base.TryOpen(processor);
}

/// <summary>Reads no list in "+ 2 € for each further piece".</summary>
internal sealed class ListParser : ListBlockParser
{
    public override BlockState TryOpen(BlockProcessor processor) =>
        SignedAmounts.Begins(processor.Line) ? BlockState.None : base.TryOpen(processor);
}

internal static partial class SignedAmounts
{
    internal static bool Begins(StringSlice line) => SignAndAmount.IsMatch(line.AsSpan());

    [GeneratedRegex(@"^[>+]=?\s{0,3}(\p{Sc}|([A-Z]{3}\s?|Fr\.\s?)?[0-9])", RegexOptions.ExplicitCapture, 5000)]
    private static partial Regex SignAndAmount { get; }
}

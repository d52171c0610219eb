using Markdig.Helpers;
using Markdig.Parsers;
using Markdig.Syntax.Inlines;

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

/// <summary>Keeps the asterisks in "Kund*innen" and "10*20*30 cm", which Markdown would take for emphasis.</summary>
internal sealed class AsteriskParser : InlineParser
{
    public AsteriskParser() => OpeningCharacters = ['*'];

    public override bool Match(InlineProcessor processor, ref StringSlice slice)
    {
        var count = 1;
        while (slice.PeekChar(count) == '*')
            count++;

        // Several asterisks can end the bold beginning of a word.
        var endsEmphasis = count > 1 && processor.Inline?.FirstParentOfType<EmphasisDelimiterInline>() is not null;
        // Scripts without spaces don't count as letters, because their emphasis always stands within a word.
        if (endsEmphasis || !TypedLinks.IsLetter(slice.PeekCharExtra(-1)) || !TypedLinks.IsLetter(slice.PeekChar(count)))
            return false;

        processor.Inline = new LiteralInline(new StringSlice(slice.Text, slice.Start, slice.Start + count - 1));
        slice.Start += count;
        return true;
    }
}

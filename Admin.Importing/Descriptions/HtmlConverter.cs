using System.Text.RegularExpressions;
using AngleSharp.Html;
using AngleSharp.Html.Parser;
using AngleSharp.Html.Parser.Tokens.Struct;
using AngleSharp.Text;

namespace Admin.Importing.Descriptions;

/// <summary>Writes the text that a browser shows. It builds no tree, so its time is linear also for deep nesting.</summary>
/// <param name="keepsLines">Whether the line breaks of the source count.</param>
internal sealed partial class HtmlConverter(string html, bool keepsLines)
{
    private readonly PlainTextWriter _text = new(html.Length);
    private readonly Stack<Element> _open = new();
    private readonly Dictionary<string, int> _openCounts = [];
    private HashSet<string>? _endTags;
    private bool _followsBlock;

    private Element Current => _open.TryPeek(out var element) ? element : default;

    internal string Convert()
    {
        using var source = new TextSource(new StringTextSource(html));
        using var tokenizer = new HtmlTokenizer(source, HtmlEntityProvider.ResolverExtended);
        // The tokenizer compares all attributes of a tag with each other, so it gets only those that matter.
        tokenizer.ShouldEmitAttribute = static (ref _, name) => name.Span is "hidden" or "style" or "start" or "value";
        while (true)
        {
            ref var token = ref tokenizer.GetStructToken();
            switch (token.Type)
            {
                case HtmlTokenType.StartTag:
                    var isRaw = Start(ref token, source.Index);
                    tokenizer.State = isRaw ? HtmlParseMode.Rawtext : HtmlParseMode.PCData;
                    break;
                case HtmlTokenType.EndTag:
                    End(token.Name.ToString());
                    tokenizer.State = HtmlParseMode.PCData;
                    break;
                case HtmlTokenType.Character:
                    Write(token.Data.Memory.Span);
                    break;
                case HtmlTokenType.EndOfFile:
                    while (_open.Count > 0)
                        Close();

                    return _text.ToString();
            }
        }
    }

    private void Write(ReadOnlySpan<char> text)
    {
        var isBetweenBlocks = _followsBlock && text.IsWhiteSpace();
        if (!Current.IsOmitted)
            _text.Write(text, Current.IsPreformatted || (keepsLines && !isBetweenBlocks));
    }

    /// <summary>Opens an element, and returns whether its content is raw text.</summary>
    /// <param name="end">The position after the tag.</param>
    private bool Start(ref StructHtmlToken tag, int end)
    {
        var name = tag.Name.ToString();
        var source = html.AsSpan(0, Math.Min(end, html.Length));
        source = source[source.LastIndexOf('<')..];
        if (IsText(name, source))
        {
            Write(source);
            return false;
        }

        while (_open.Count > 0 && HtmlElements.Ends(Current.Name, name))
            Close();

        // An element without an end tag would hide the rest of the text.
        var isRaw = name is "script" or "style" || (HtmlElements.Raw.Contains(name) && !tag.IsSelfClosing && HasEndTag(name));
        var parent = Current;
        var element = new Element(
            name,
            _text.Length,
            IsOmitted: parent.IsOmitted || isRaw || IsHidden(ref tag) || (HtmlElements.Omitted.Contains(name) && HasEndTag(name)),
            IsPreformatted: parent.IsPreformatted || name == "pre",
            Numbering: name switch
            {
                "ol" => new Numbering { Next = ParseNumber(ref tag, "start") ?? 1 },
                "ul" or "menu" => null,
                _ => parent.Numbering,
            }
        );
        if (!element.IsOmitted)
        {
            Separate(name, isStart: true);
            if (name == "li")
                _text.StartItem(element.Numbering?.Take(ParseNumber(ref tag, "value")) ?? "•");
        }

        if (isRaw || !(HtmlElements.Void.Contains(name) || tag.IsSelfClosing))
        {
            _open.Push(element);
            _openCounts[name] = _openCounts.GetValueOrDefault(name) + 1;
        }

        return isRaw;
    }

    private void End(string name)
    {
        var isOpen = _openCounts.GetValueOrDefault(name) > 0;
        while (isOpen && Current.Name != name)
            Close();

        var isOmitted = Current.IsOmitted;
        if (isOpen)
            Close();

        if (!isOmitted)
            Separate(name, isStart: false);
    }

    private void Close()
    {
        var element = _open.Pop();
        _openCounts[element.Name]--;
        if (element.IsOmitted)
            return;

        if (element.Name == "sup")
            _text.Raise(element.Start);
        else if (element.Name == "sub")
            _text.Lower(element.Start);
        else if (element.Name == "li")
            _text.EndItem();
    }

    private void Separate(string name, bool isStart)
    {
        var isParagraph = HtmlElements.Paragraphs.Contains(name);
        var startsLine = name is "li" or "br" or "tr" or "dt" or "dd";
        var isCell = name is "td" or "th";
        _followsBlock = isParagraph || startsLine || isCell || name == "div";
        if (name is "tr" or "table")
            _text.EndRow();

        if (isParagraph)
            _text.AddLineBreaks(2);
        else if (name == "div" || (startsLine && isStart))
            _text.AddLineBreaks(1);
        else if (name == "br" || HtmlElements.Blocks.Contains(name))
            _text.EndLine();
        else if (isCell && isStart)
            _text.StartCell();
        else if (isCell || name == "button")
            _text.Write(" ", keepsLines: false);
    }

    /// <summary>Finds capitals in angle brackets that are no markup, as in "Size &lt;M&gt;".</summary>
    private bool IsText(string name, ReadOnlySpan<char> source) =>
        Capitals.IsMatch(source)
        && !HtmlElements.Paragraphs.Contains(name)
        && !HtmlElements.Blocks.Contains(name)
        && !HtmlElements.Void.Contains(name)
        && !HtmlElements.Raw.Contains(name)
        && !HtmlElements.Inline.Contains(name)
        && !HasEndTag(name);

    private bool HasEndTag(string name)
    {
        if (_endTags is null)
        {
            _endTags = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
            foreach (var match in EndTag.EnumerateMatches(html))
                _endTags.GetAlternateLookup<ReadOnlySpan<char>>().Add(html.AsSpan(match.Index + 2, match.Length - 2));
        }

        return _endTags.Contains(name);
    }

    private static bool IsHidden(ref StructHtmlToken tag)
    {
        for (var index = 0; index < tag.Attributes.Count; index++)
        {
            var attribute = tag.Attributes[index];
            if (attribute.Name == "hidden" || (attribute.Name == "style" && HidingStyle.IsMatch(attribute.Value.Memory.Span)))
                return true;
        }

        return false;
    }

    private static int? ParseNumber(ref StructHtmlToken tag, string attribute) =>
        int.TryParse(tag.GetAttribute(attribute).Memory.Span, CultureInfo.InvariantCulture, out var number) ? number : null;

    [GeneratedRegex("^<[A-Z][A-Z0-9]*(?:/[A-Z0-9]+)*>$", RegexOptions.None, 5000)]
    private static partial Regex Capitals { get; }

    [GeneratedRegex("</[A-Za-z0-9]+", RegexOptions.None, 5000)]
    private static partial Regex EndTag { get; }

    [GeneratedRegex(
        @"(?<![\w-])(?:display\s*:\s*none|visibility\s*:\s*hidden|text-decoration(?:-line)?\s*:[\w\s]{0,30}line-through)",
        RegexOptions.IgnoreCase,
        5000
    )]
    private static partial Regex HidingStyle { get; }

    /// <summary>An open element, with what it inherits from its parent.</summary>
    /// <param name="Start">The length of the text before the element.</param>
    private readonly record struct Element(string Name, int Start, bool IsOmitted, bool IsPreformatted, Numbering? Numbering);

    private sealed class Numbering
    {
        internal long Next { get; set; }

        internal string Take(int? number)
        {
            Next = number ?? Next;
            return string.Create(CultureInfo.InvariantCulture, $"{Next++}.");
        }
    }
}

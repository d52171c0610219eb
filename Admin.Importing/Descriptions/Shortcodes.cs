using System.Buffers.Text;
using System.Text.RegularExpressions;
using System.Text.Unicode;

namespace Admin.Importing.Descriptions;

/// <summary>
/// Removes the shortcodes of WordPress and its page builders, such as <c>[vc_column width="1/2"]</c>. Each plug-in has its own names, so a
/// shortcode is recognized by its form: an end tag, attributes, or a name with a usual first or last part. Brackets such as
/// <c>[2 pack]</c> and <c>[dark_blue]</c> stay.
/// </summary>
internal static partial class Shortcodes
{
    /// <summary>Ordered from the weakest to the strongest.</summary>
    private enum Gap
    {
        None,
        Space,
        Line,
        Paragraph,
    }

    /// <summary>Returns the text between the shortcodes, and the headings of tabs. A text without shortcodes stays as it is.</summary>
    internal static string Remove(string text)
    {
        if (!text.Contains('[', StringComparison.Ordinal))
            return text;

        var closed = FindEndTags(text).GetAlternateLookup<ReadOnlySpan<char>>();
        Output? output = null;
        var position = 0;
        var precedingStartTag = ReadOnlySpan<char>.Empty;
        foreach (var match in Brackets.EnumerateMatches(text))
        {
            var end = match.Index + match.Length;
            var tag = new Tag(text.AsSpan(match.Index, match.Length));
            if (!closed.Contains(tag.Name) && !StandsAlone.IsMatch(text.AsSpan(match.Index, match.Length)))
                continue;

            output ??= new Output(text.Length);
            var before = text.AsSpan(position..match.Index);
            if (before.EndsWith('[') && text.AsSpan(end).StartsWith(']'))
            {
                // WordPress shows [[name]] as [name].
                output.Write(before[..^1]);
                output.Write(text.AsSpan(match.Index..end));
                position = end + 1;
                continue;
            }

            if (!(tag.IsEnd && tag.Name.SequenceEqual(precedingStartTag) && IsPayload(tag.Name, before.Trim())))
                output.Write(before);

            output.Skip(isInline: InlineName.IsMatch(tag.Name));
            if (HeadingName.IsMatch(tag.Name) && Heading.Match(text, match.Index, match.Length) is { Success: true } heading)
                output.WriteLine(heading.Groups[1].ValueSpan);

            precedingStartTag = tag.IsEnd ? [] : tag.Name;
            position = end;
        }

        output?.Write(text.AsSpan(position));
        return output?.ToString() ?? text;
    }

    private static HashSet<string> FindEndTags(string text)
    {
        HashSet<string> names = new(StringComparer.OrdinalIgnoreCase);
        foreach (var match in EndTag.EnumerateMatches(text))
            names.GetAlternateLookup<ReadOnlySpan<char>>().Add(text.AsSpan(match.Index + 2, match.Length - 3));

        return names;
    }

    /// <summary>Finds content that is no text: the address of a player, or code that a page builder stores in Base64.</summary>
    private static bool IsPayload(ReadOnlySpan<char> name, ReadOnlySpan<char> content)
    {
        if (MediaName.IsMatch(name) && Address.IsMatch(content))
            return true;

        return CodeName.IsMatch(name)
            && !content.Contains(' ')
            && Base64.IsValid(content)
            && Utf8.IsValid(Convert.FromBase64String(content.ToString()));
    }

    [GeneratedRegex(@"\[/?(?>[A-Za-z][A-Za-z0-9_-]*)(?>[\s=/][^\[\]]*)?\]", RegexOptions.None, 5000)]
    private static partial Regex Brackets { get; }

    [GeneratedRegex(@"\[/(?>[A-Za-z][A-Za-z0-9_-]*)\]", RegexOptions.None, 5000)]
    private static partial Regex EndTag { get; }

    /// <summary>The forms that need no end tag.</summary>
    [GeneratedRegex(
        """
            ^\[(?:
                (?:vc|et|av|cs|mk|su|ux|wc|wp[a-z]*|woo[a-z]*|yith|fusion|nectar|porto|elementor)_[a-z]   # [vc_separator]
              | (?>[a-z][a-z0-9_-]*)(?<=_(?:separator|divider|spacer|gallery|slider|form|chart|products|shortcode|widget))  # [size_chart]
              | (?>[a-z][a-z0-9-]*)_(?>[a-z][a-z0-9_-]*)[^=]*=              # [my_box wide id=3]
              | (?>[a-z][a-z0-9_-]+\s+)(?>[a-z][a-z0-9_-]+)=\S              # [gallery ids=1,2]
              | (?>[\w-]+)\s.*?[A-Za-z0-9]=(?:["'“”″]|&quot;|&\#8221;)      # [Table wide id="3"]
              | (?>[a-z][a-z0-9-]{2,}\s*)/\]                                # [divider /]
              | (?:audio|video|youtube|vimeo)[\s=]https?:                   # [audio https://…]
              | (?:gallery|embed|playlist)\]                                # part of WordPress
            )
            """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.Singleline,
        5000
    )]
    private static partial Regex StandsAlone { get; }

    [GeneratedRegex("^(?:[biu]|em|strong|span|font|color|size|url|su[bp])$|dropcap|highlight|tooltip", RegexOptions.IgnoreCase, 5000)]
    private static partial Regex InlineName { get; }

    [GeneratedRegex("(?:tab|toggle|accordion[_-]item|spoiler|section|heading)$", RegexOptions.None, 5000)]
    private static partial Regex HeadingName { get; }

    [GeneratedRegex(@"\s(?:title|text)=""([^""]+)""", RegexOptions.None, 5000)]
    private static partial Regex Heading { get; }

    [GeneratedRegex("embed|video|audio|youtube|vimeo|image|img", RegexOptions.IgnoreCase, 5000)]
    private static partial Regex MediaName { get; }

    [GeneratedRegex("raw|_code|html", RegexOptions.None, 5000)]
    private static partial Regex CodeName { get; }

    [GeneratedRegex(@"^(?:https?:)?//(?>\S+)$", RegexOptions.None, 5000)]
    private static partial Regex Address { get; }

    private readonly ref struct Tag
    {
        internal Tag(ReadOnlySpan<char> brackets)
        {
            IsEnd = brackets[1] == '/';
            var content = brackets[(IsEnd ? 2 : 1)..];
            var length = 0;
            while (char.IsAsciiLetterOrDigit(content[length]) || content[length] is '_' or '-')
                length++;

            Name = content[..length];
        }

        internal bool IsEnd { get; }

        internal ReadOnlySpan<char> Name { get; }
    }

    /// <summary>Replaces neighboring shortcodes and the white space around them with one gap.</summary>
    private sealed class Output(int capacity)
    {
        private readonly StringBuilder _text = new(capacity);
        private Gap _gap;
        private int _blocks;

        internal void Skip(bool isInline) => _blocks += isInline ? 0 : 1;

        internal void Write(ReadOnlySpan<char> text)
        {
            var words = text.Trim();
            Widen(text[..^text.TrimStart().Length]);
            if (words.IsEmpty)
                return;

            if (_text.Length > 0)
                _text.Append(GetSeparator(words[0]));

            _text.Append(words);
            _gap = Gap.None;
            _blocks = 0;
            Widen(text[text.TrimEnd().Length..]);
        }

        internal void WriteLine(ReadOnlySpan<char> text)
        {
            Widen("\n");
            Write(text);
            Widen("\n");
        }

        public override string ToString() => _text.ToString();

        private void Widen(ReadOnlySpan<char> whiteSpace)
        {
            var gap = whiteSpace.Count('\n') switch
            {
                0 => whiteSpace.IsEmpty ? Gap.None : Gap.Space,
                1 => Gap.Line,
                _ => Gap.Paragraph,
            };
            _gap = gap > _gap ? gap : _gap;
        }

        /// <summary>One shortcode beside a space is part of a sentence. Several ones in a row end a block and begin another.</summary>
        private string GetSeparator(char next) =>
            _gap switch
            {
                Gap.Paragraph => "\n\n",
                Gap.Line => "\n",
                _ when _blocks > 0 && next is '.' or ',' or ')' => "",
                _ when _blocks > 1 => "\n",
                Gap.Space => " ",
                _ => _blocks > 0 ? "\n" : "",
            };
    }
}

using System.Text.RegularExpressions;

namespace Admin.Importing.Descriptions;

/// <summary>
/// Lays out lines, list items, table cells and exponents as plain text. A separator is written only when a word follows, so there is no
/// white space at the ends of a line, and at most one empty line in a row.
/// </summary>
internal sealed partial class PlainTextWriter(int capacity)
{
    private const string Ordinary = "0123456789+-−()n";
    private const string Raised = "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁽⁾ⁿ";
    private const string Lowered = "₀₁₂₃₄₅₆₇₈₉₊₋₋₍₎ₙ";

    /// <summary>A longer raised text is small print, not an exponent.</summary>
    private const int MaxScriptLength = 20;

    private readonly StringBuilder _text = new(capacity);
    private int _lineStart;

    // The separators that wait for the next word.
    private int _lineBreaks;
    private bool _endsLine;
    private bool _hasSpace;
    private int _cellBorders;
    private string? _marker;

    /// <summary>Where the current cell's first word is; null if the row has no word yet.</summary>
    private int? _cellStart;
    private bool _isInRow;

    /// <summary>The last raised number, which can turn out to be part of a fraction.</summary>
    private (int Start, string Digits)? _numerator;

    internal int Length => _text.Length;

    internal void Write(ReadOnlySpan<char> text, bool keepsLines)
    {
        while (!text.IsEmpty)
        {
            var length = 0;
            while (length < text.Length && !char.IsWhiteSpace(text[length]))
                length++;

            if (length > 0)
                WriteWord(text[..length]);
            else if (keepsLines && text[0] == '\n')
                AddLineBreaks(1);
            else
                _hasSpace = true;

            text = text[Math.Max(length, 1)..];
        }
    }

    internal void AddLineBreaks(int count) => _lineBreaks += _marker is null ? count : 0;

    /// <summary>Adds a line break unless there is another one before the next word.</summary>
    internal void EndLine() => _endsLine = true;

    internal void StartItem(string marker) => _marker = marker;

    internal void EndItem() => _marker = null;

    internal void StartCell()
    {
        _isInRow = true;
        _hasSpace = true;
        _cellBorders += _cellStart is null ? 0 : 1;
    }

    internal void EndRow()
    {
        _isInRow = false;
        _cellStart = null;
        _cellBorders = 0;
    }

    /// <summary>Makes the text after a position a superscript. Letters and signs, as in "1st" and "®", mean the same on the line.</summary>
    internal void Raise(int start)
    {
        var script = FindScript(ref start);
        if (Number.IsMatch(script))
        {
            Replace(start, Translate(script, Raised));
            _numerator = (start, script);
        }
        else if (script is [>= '0' and <= '9', ..] && FollowsDigit(start))
        {
            Replace(start, (DecimalNumber.IsMatch(script) ? "^" : " ") + script);
        }
    }

    /// <summary>Makes the text after a position a subscript, or the denominator of a fraction.</summary>
    internal void Lower(int start)
    {
        var script = FindScript(ref start);
        if (!Number.IsMatch(script))
            return;

        if (_numerator is var (first, digits) && start - first - digits.Length is > 0 and <= 3 and var length)
        {
            var between = _text.ToString(start - length, length);
            if (between.Trim() is "/" or "⁄")
            {
                Replace(first, (FollowsDigit(first) ? " " : "") + digits + between + script);
                _numerator = null;
                return;
            }
        }

        Replace(start, Translate(script, Lowered));
    }

    public override string ToString() => _text.ToString();

    private void WriteWord(ReadOnlySpan<char> word)
    {
        if (_text.Length > 0)
            WriteSeparator();

        if (_isInRow && (_cellStart is null || _cellBorders > 0))
            _cellStart = _text.Length;

        if (_marker is not null)
            _text.Append(_marker).Append(' ');

        _text.Append(word);
        _lineBreaks = 0;
        _endsLine = false;
        _hasSpace = false;
        _cellBorders = 0;
        _marker = null;
    }

    private void WriteSeparator()
    {
        // A cell with several lines is part of a page's layout, so the next cell begins below it.
        if (_cellBorders > 0 && _cellStart >= _lineStart && _marker is null)
        {
            var followsLabel = _cellBorders == 1 && _text[^1] == ':';
            for (var border = 0; border < _cellBorders && !followsLabel; border++)
                _text.Append(" |");

            _text.Append(' ');
        }
        else if (_lineBreaks > 0 || _endsLine || _cellBorders > 0)
        {
            _text.Append('\n', Math.Clamp(_lineBreaks, 1, 2));
            _lineStart = _text.Length;
        }
        else if (_hasSpace)
        {
            _text.Append(' ');
        }
    }

    /// <summary>Returns the short text after a position, and moves the position past a separator.</summary>
    private string FindScript(ref int start)
    {
        if (_text.Length - start is <= 0 or > MaxScriptLength)
            return "";

        var script = _text.ToString(start, _text.Length - start).TrimStart();
        start = _text.Length - script.Length;
        return script;
    }

    private bool FollowsDigit(int position) => position > 0 && char.IsAsciiDigit(_text[position - 1]);

    private void Replace(int start, string text)
    {
        _text.Length = start;
        _text.Append(text);
    }

    private static string Translate(string script, string alphabet) =>
        string.Concat(script.Select(character => alphabet[Ordinary.IndexOf(character, StringComparison.Ordinal)]));

    [GeneratedRegex(@"^(?:n|[-−+(]*[0-9][-−+()0-9n]*)$", RegexOptions.None, 5000)]
    private static partial Regex Number { get; }

    [GeneratedRegex("^[0-9]+[.,][0-9]+$", RegexOptions.None, 5000)]
    private static partial Regex DecimalNumber { get; }
}

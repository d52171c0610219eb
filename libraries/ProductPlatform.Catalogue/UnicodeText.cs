namespace ProductPlatform.Catalogue;

/// <summary>Measures and trims text as the database, JSON Schema and the Python services do.</summary>
public static class UnicodeText
{
    // Python treats the four ASCII separators as white space, .NET doesn't.
    private static readonly char[] Spaces =
    [
        .. Enumerable.Range(0, char.MaxValue).Select(code => (char)code).Where(char.IsWhiteSpace),
        .. "\u001c\u001d\u001e\u001f",
    ];

    public static string Trim(string text) => text.Trim(Spaces);

    /// <summary>Returns the length in code points. A lone surrogate counts as one.</summary>
    public static int Length(string text) => text.EnumerateRunes().Count();

    /// <summary>Returns the first surrogate that isn't part of a pair; null if the text has none.</summary>
    public static char? FindLoneSurrogate(string text)
    {
        var position = 0;
        foreach (var rune in text.EnumerateRunes())
        {
            // The enumerator returns a replacement character for a lone surrogate.
            if (rune.IsBmp && char.IsSurrogate(text[position]))
                return text[position];
            position += rune.Utf16SequenceLength;
        }

        return null;
    }
}

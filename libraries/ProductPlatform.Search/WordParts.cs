namespace ProductPlatform.Search;

/// <summary>Divides the words of a <see cref="SearchKey"/> at punctuation, between letters and digits, and between scripts: "t-shirt", "50x70", "革iPhone".</summary>
internal static class WordParts
{
    /// <summary>Returns whether a word or one of its parts begins with the second of two characters.</summary>
    internal static bool IsStart(char previous, char current) =>
        IsSeparator(previous)
        || IsSeparator(current)
        || char.IsDigit(previous) != char.IsDigit(current)
        || Scripts.JoinsWords(previous) != Scripts.JoinsWords(current);

    /// <summary>Returns whether a word or one of its parts begins or ends before a position.</summary>
    internal static bool IsBoundary(ReadOnlySpan<char> text, int at) => at == 0 || at >= text.Length || IsStart(text[at - 1], text[at]);

    /// <summary>Returns whether the text has the key at the beginning of a word or of one of its parts.</summary>
    internal static bool HasAtStart(ReadOnlySpan<char> text, string key)
    {
        var offset = 0;
        while (key.Length > 0 && text[offset..].IndexOf(key) is >= 0 and var distance)
        {
            var at = offset + distance;
            if (IsBoundary(text, at))
                return true;
            offset = at + 1;
        }

        return false;
    }

    /// <summary>Returns the parts of a word, without the punctuation between them.</summary>
    internal static List<Range> Split(string word)
    {
        List<Range> parts = [];
        var start = 0;
        for (var end = 1; end <= word.Length; end++)
        {
            if (end < word.Length && (char.IsLowSurrogate(word[end]) || !IsStart(word[end - 1], word[end])))
                continue;
            if (!char.IsPunctuation(word[start]))
                parts.Add(start..end);
            start = end;
        }

        return parts;
    }

    /// <param name="buffer">Receives the result. It is at least as long as the text.</param>
    internal static Span<char> RemovePunctuation(ReadOnlySpan<char> text, Span<char> buffer)
    {
        var length = 0;
        foreach (var character in text)
        {
            if (!char.IsPunctuation(character))
                buffer[length++] = character;
        }

        return buffer[..length];
    }

    /// <summary>In titles, most surrogates belong to emoji.</summary>
    private static bool IsSeparator(char character) =>
        character == ' ' || char.IsPunctuation(character) || char.IsSymbol(character) || char.IsSurrogate(character);
}

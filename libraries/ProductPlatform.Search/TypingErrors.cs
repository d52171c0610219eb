namespace ProductPlatform.Search;

/// <summary>Compares <see cref="SearchKey">keys</see> although a word has typing errors or another ending.</summary>
internal static class TypingErrors
{
    /// <summary>Shorter words would find unrelated titles.</summary>
    internal const int MinLength = 4;

    /// <summary>The minimum length of a word that can have two errors.</summary>
    private const int LongLength = 7;

    private const int MaxLength = 30;

    internal static int CountAllowed(string word)
    {
        if (word.Length is < MinLength or > MaxLength || !word.All(char.IsLetter))
            return 0;
        return word.Length < LongLength ? 1 : 2;
    }

    /// <summary>Returns whether a part of the text differs from the word by few wrong, missing, additional or swapped letters.</summary>
    internal static bool IsSimilar(ReadOnlySpan<char> text, string word, int maxErrors)
    {
        if (maxErrors == 0)
            return word.Length > 0 && text.Contains(word, StringComparison.Ordinal);

        // The element i is the number of errors between the first i letters of the word and the best part of the text that ends here.
        // "last" belongs to the letter of the text before the current one, and "earlier" to the one before that.
        Span<int> earlier = stackalloc int[word.Length + 1];
        Span<int> last = stackalloc int[word.Length + 1];
        Span<int> current = stackalloc int[word.Length + 1];
        for (var i = 0; i <= word.Length; i++)
            last[i] = i;
        for (var at = 0; at < text.Length; at++)
        {
            current[0] = 0;
            for (var i = 1; i <= word.Length; i++)
            {
                var replaced = last[i - 1] + (word[i - 1] == text[at] ? 0 : 1);
                current[i] = Math.Min(replaced, Math.Min(last[i], current[i - 1]) + 1);
                if (i > 1 && at > 0 && word[i - 1] == text[at - 1] && word[i - 2] == text[at])
                    current[i] = Math.Min(current[i], earlier[i - 2] + 1);
            }

            if (current[^1] <= maxErrors)
                return true;
            var next = earlier;
            earlier = last;
            last = current;
            current = next;
        }

        return false;
    }
}

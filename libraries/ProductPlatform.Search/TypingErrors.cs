namespace ProductPlatform.Search;

/// <summary>Compares <see cref="SearchKey">keys</see> although a word has typing errors or another ending.</summary>
internal static class TypingErrors
{
    /// <summary>A word of this length resembles many others, so it has an error only if no title contains it.</summary>
    internal const int ShortLength = 3;

    /// <summary>The minimum length of a word that can have two errors.</summary>
    private const int LongLength = 7;

    private const int MaxLength = 30;

    internal static int CountAllowed(string word)
    {
        if (word.Length is < ShortLength or > MaxLength || !word.All(Scripts.IsLetter))
            return 0;
        return word.Length < LongLength ? 1 : 2;
    }

    /// <summary>Returns whether a part of the text differs from the word by few wrong, missing, additional or swapped letters.</summary>
    internal static bool IsSimilar(ReadOnlySpan<char> text, string word, int maxErrors)
    {
        if (word.Length > 0 && text.Contains(word, StringComparison.Ordinal))
            return true;
        if (maxErrors == 0)
            return false;

        var canBeAnywhere = word.Length >= LongLength || (word.Length > ShortLength && Scripts.JoinsWords(word[0]));
        return canBeAnywhere ? IsSimilarToAnyPart(text, word, maxErrors) : IsSimilarToEndOfWord(text, word);
    }

    /// <summary>
    /// Few letters occur by accident at the beginning or in the middle of a word: "mugs" must not find "music", nor "lamp" "sample". The end
    /// of a word is where a compound has its noun, so "stul" finds "Holzstuhl".
    /// </summary>
    private static bool IsSimilarToEndOfWord(ReadOnlySpan<char> text, string word)
    {
        var isShort = word.Length == ShortLength;
        for (var start = 0; start < text.Length; start++)
        {
            var hasInitial = text[start] == word[0];
            var beginsWord = WordParts.IsBoundary(text, start);
            if (isShort ? !(hasInitial && beginsWord) : !(hasInitial || beginsWord))
                continue;

            for (var length = Math.Max(ShortLength, word.Length - 1); length <= Math.Min(word.Length + 1, text.Length - start); length++)
            {
                // One more letter can be a plural: "tabel" finds "tables".
                var canHaveEnding = !isShort && length >= word.Length;
                var endsWord =
                    WordParts.IsBoundary(text, start + length) || (canHaveEnding && WordParts.IsBoundary(text, start + length + 1));
                if (endsWord && DiffersByOneError(text.Slice(start, length), word))
                    return true;
            }
        }

        return false;
    }

    private static bool DiffersByOneError(ReadOnlySpan<char> one, ReadOnlySpan<char> other)
    {
        var same = one.CommonPrefixLength(other);
        one = one[same..];
        other = other[same..];
        while (!one.IsEmpty && !other.IsEmpty && one[^1] == other[^1])
        {
            one = one[..^1];
            other = other[..^1];
        }

        var areSwapped = one.Length == 2 && other.Length == 2 && one[0] == other[1] && one[1] == other[0];
        return areSwapped || (one.Length <= 1 && other.Length <= 1);
    }

    private static bool IsSimilarToAnyPart(ReadOnlySpan<char> text, string word, int maxErrors)
    {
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

using System.Text;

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
    public static int Length(string text) => text.Length - CountPairs(text);

    /// <summary>Returns the first surrogate that isn't part of a pair; null if the text has none.</summary>
    public static char? FindLoneSurrogate(string text)
    {
        for (var index = FindSurrogate(text, 0); index >= 0; index = FindSurrogate(text, index + 2))
        {
            if (!char.IsSurrogatePair(text, index))
                return text[index];
        }

        return null;
    }

    /// <summary>Returns a text unchanged if <see cref="string.Normalize()"/> refuses it.</summary>
    internal static string Normalize(string text, NormalizationForm form) =>
        text.Contains('\uFFFE') || FindLoneSurrogate(text) is not null ? text : text.Normalize(form);

    private static int CountPairs(string text)
    {
        var pairs = 0;
        for (var index = FindSurrogate(text, 0); index >= 0; index = FindSurrogate(text, index + 1))
            pairs += char.IsSurrogatePair(text, index) ? 1 : 0;

        return pairs;
    }

    /// <summary>A cell of a spreadsheet can have millions of characters, so the others are skipped with vector instructions.</summary>
    private static int FindSurrogate(string text, int start) =>
        text.AsSpan(start).IndexOfAnyInRange('\uD800', '\uDFFF') is >= 0 and var offset ? start + offset : -1;
}

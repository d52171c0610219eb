using System.Buffers;
using System.Text;

namespace ProductPlatform.Catalogue;

/// <summary>Makes a pasted address, number or name equal to the typed one that it looks like. Running text needs its marks.</summary>
public static class PastedText
{
    /// <summary>Contact apps and messengers enclose a text in these marks, and files begin with the last one.</summary>
    public const string DirectionMarks = "\u061C\u200E\u200F\u202A\u202B\u202C\u202D\u202E\u2066\u2067\u2068\u2069\uFEFF";

    /// <summary>Web pages and word processors allow or prevent a line break within a word with these marks.</summary>
    public const string BreakMarks = "\u00AD\u200B\u2060";

    /// <summary>They look like the hyphen of the keyboard.</summary>
    public const string Hyphens = "\u2010\u2011";

    private static readonly SearchValues<char> Changed = SearchValues.Create(DirectionMarks + BreakMarks + Hyphens);

    /// <summary>Removes invisible marks and surrounding space, and writes accented letters as one character.</summary>
    public static string Clean(string text) => UnicodeText.Normalize(RemoveMarks(text), NormalizationForm.FormC);

    /// <summary>Like <see cref="Clean"/>, but keeps the form of accented letters, which matters in the path of a web address.</summary>
    public static string RemoveMarks(string text)
    {
        if (!text.AsSpan().ContainsAny(Changed))
            return text.Trim();

        var visible = new StringBuilder(text.Length);
        foreach (var character in text)
        {
            if (!Changed.Contains(character))
                visible.Append(character);
            else if (Hyphens.Contains(character))
                visible.Append('-');
        }

        return visible.ToString().Trim();
    }
}

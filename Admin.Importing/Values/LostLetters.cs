using System.Text.RegularExpressions;

namespace Admin.Importing.Values;

/// <summary>Finds the question marks that Excel's plain "CSV" writes for the letters that its encoding lacks.</summary>
internal static partial class LostLetters
{
    /// <summary>Whether a cell is the stored text, except that some letters have become question marks.</summary>
    internal static bool IsSameText(string cell, string stored) => cell.Contains('?') && cell != stored && Mask(cell) == Mask(stored);

    /// <summary>Whether a cell has question marks in place of the letters of a stored word. The user can have edited its other words.</summary>
    internal static bool ReplaceWordOf(string cell, string stored)
    {
        if (!cell.Contains('?') || Ascii.IsValid(stored))
            return false;

        var (written, known) = (Split(cell), Split(stored));
        var lost = known.Except(written).Select(Mask).ToHashSet();
        return written.Except(known).Any(word => word.Contains('?') && lost.Contains(Mask(word)));
    }

    /// <summary>Whether a text has question marks where no language puts them: within a word, or several at its start.</summary>
    internal static bool AreLikelyIn(string text) =>
        text.Contains('?') && Split(text).Any(word => !word.Contains('/') && !word.Contains('=') && Misplaced.IsMatch(word));

    private static string[] Split(string text) => text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);

    private static string Mask(string text) => string.Concat(text.ReplaceLineEndings("\n").Select(sign => char.IsAscii(sign) ? sign : '?'));

    [GeneratedRegex(@"^\?[?\p{Ll}]|\p{L}\?+\p{Ll}|\?{4}", RegexOptions.None, 5000)]
    private static partial Regex Misplaced { get; }
}

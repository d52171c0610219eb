namespace ProductPlatform.Search;

internal static class Scripts
{
    private const int MinStemLength = 3;

    /// <summary>The article, alone and after the words that are attached to it.</summary>
    private static readonly string[] ArabicArticles = ["ال", "وال", "بال", "كال", "فال", "لل"];

    /// <summary>
    /// Whether a word in the script of a character can begin without a space. Thai, Chinese, Japanese and other scripts from U+0E00 have
    /// none, and Hebrew and Arabic attach their articles and prepositions.
    /// </summary>
    internal static bool JoinsWords(int character) => character is (>= '\u0590' and < '\u0780') or >= '\u0E00';

    /// <summary>Thai and the scripts of India write vowels as marks, which count as letters.</summary>
    internal static bool IsLetter(char character) =>
        char.IsLetter(character)
        || char.GetUnicodeCategory(character) is UnicodeCategory.NonSpacingMark or UnicodeCategory.SpacingCombiningMark;

    /// <summary>Returns a word without its attached Arabic article. Some words only begin like one, so the result is a guess.</summary>
    internal static string RemoveArticle(string word) =>
        ArabicArticles.FirstOrDefault(article => word.StartsWith(article, StringComparison.Ordinal)) is { Length: var length }
        && word.Length - length >= MinStemLength
            ? word[length..]
            : word;
}

namespace ProductPlatform.Search;

internal static class Scripts
{
    /// <summary>
    /// Whether a word in the script of a character can begin without a space. Thai, Chinese, Japanese and other scripts from U+0E00 have
    /// none, and Hebrew and Arabic attach their articles and prepositions.
    /// </summary>
    internal static bool JoinsWords(int character) => character is (>= '\u0590' and < '\u0780') or >= '\u0E00';
}

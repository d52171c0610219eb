using AnyAscii;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.TextPages;

internal static class Slugs
{
    /// <summary>Returns the words of a title in Latin letters, as many as fit. A title without letters and digits has none.</summary>
    /// <param name="language">The ISO 639-1 code of the title.</param>
    internal static string Create(string title, string? language = null)
    {
        var letters = CanonicalForm.Compose(PastedText.Clean(title)).EnumerateRunes();
        var words = string.Concat(letters.Select(rune => language == "de" ? TransliterateGerman(rune) : Transliterate(rune)))
            .Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var slug = string.Join('-', words).ToLowerInvariant();
        if (slug.Length <= TextPage.MaxSlugLength)
            return slug;

        return slug.LastIndexOf('-', TextPage.MaxSlugLength) is > 0 and var end ? slug[..end] : slug[..TextPage.MaxSlugLength];
    }

    private static string TransliterateGerman(Rune rune) =>
        Rune.ToLowerInvariant(rune).Value is 'ä' or 'ö' or 'ü' ? Transliterate(rune) + "e" : Transliterate(rune);

    /// <summary>Marks are accents, or vowels in the scripts of India. The name of an emoji would be no word of the title.</summary>
    private static string Transliterate(Rune rune) =>
        Rune.IsLetterOrDigit(rune)
        || Rune.GetUnicodeCategory(rune) is UnicodeCategory.NonSpacingMark or UnicodeCategory.SpacingCombiningMark
            ? string.Concat(rune.ToString().Transliterate().Where(char.IsAsciiLetterOrDigit))
            : " ";
}

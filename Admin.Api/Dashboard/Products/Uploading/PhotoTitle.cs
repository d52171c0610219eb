using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products.Uploading;

internal static class PhotoTitle
{
    /// <summary>Returns a title such as "Oak chair 2" for "oak-chair_2.jpg".</summary>
    internal static string From(string file)
    {
        // Some browsers send the whole path.
        var name = file[(file.LastIndexOfAny(['/', '\\']) + 1)..];
        if (name.LastIndexOf('.') is > 0 and var end)
            name = name[..end];
        var words = string.Concat(PastedText.Clean(name).Select(character => SeparatesWords(character) ? ' ' : character))
            .Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var title = UnicodeText.Trim(string.Join(' ', words));
        if (title.Length == 0)
            return T("Photo");

        title = char.ToUpperInvariant(title[0]) + title[1..];
        return string.Concat(title.EnumerateRunes().Take(Product.MaxTextLength).Select(rune => rune.ToString())).TrimEnd();
    }

    private static bool SeparatesWords(char character) =>
        char.IsControl(character) || char.IsWhiteSpace(character) || character is '-' or '_';
}

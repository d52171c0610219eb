using ProductPlatform.Text.Links;

namespace ProductPlatform.Text.Languages;

/// <summary>Finds the direction of a paragraph. Browsers take that of its first letter, which can belong to a brand's name.</summary>
public static class TextDirection
{
    /// <summary>Whether a text has letters of Hebrew, Arabic or another script that runs from right to left.</summary>
    public static bool HasRightToLeft(string text) => text.Any(IsRightToLeft);

    /// <summary>Returns the value of the attribute <c>dir</c> that suits most letters outside addresses; null without such letters.</summary>
    public static string? Find(string text)
    {
        var addresses = TypedLinks.Find(text).Select(link => text.Substring(link.Index, link.Length)).ToList();
        var letters = Count(char.IsLetter);
        if (letters == 0)
            return null;

        return Count(IsRightToLeft) * 2 >= letters ? "rtl" : "ltr";

        int Count(Func<char, bool> matches) => text.Count(matches) - addresses.Sum(address => address.Count(matches));
    }

    private static bool IsRightToLeft(char sign) =>
        sign is (>= '\u0590' and <= '\u08FF') or (>= '\uFB1D' and <= '\uFDFF') or (>= '\uFE70' and <= '\uFEFC') && char.IsLetter(sign);
}

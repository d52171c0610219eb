using System.Buffers;

namespace ProductPlatform.Search;

/// <summary>
/// Writes ä, ö and ü as people do without these keys. Texts get this spelling in addition to their own. Shortening the search instead
/// would make "shoe" find "shorts".
/// </summary>
internal static class Umlauts
{
    private const string Letters = "äöüÄÖÜ";
    private const char Diaeresis = '\u0308';

    private static readonly string[] Spellings = ["ae", "oe", "ue", "Ae", "Oe", "Ue"];
    private static readonly SearchValues<char> Signs = SearchValues.Create(Letters + Diaeresis);

    internal static bool OccurIn(string text) => text.AsSpan().ContainsAny(Signs);

    internal static string SpellOut(string text)
    {
        text = CanonicalForm.Compose(text);
        foreach (var (letter, spelling) in Letters.Zip(Spellings))
            text = text.Replace(letter.ToString(), spelling, StringComparison.Ordinal);
        return text;
    }
}

using System.Collections.Concurrent;
using System.Text;

namespace ProductPlatform.Search;

/// <summary>
/// Decides which spellings a search treats as equal: a title matches a word if its key contains the key of the word. Letters are equal if
/// the Unicode collation gives them the same primary weight, which ignores case, accents and width, and makes ß equal to ss.
/// </summary>
/// <remarks>Never store a key. Of equal letters outside ASCII, it contains the one that this process has seen first.</remarks>
public static class SearchKey
{
    private const CompareOptions PrimaryWeight =
        CompareOptions.IgnoreCase | CompareOptions.IgnoreNonSpace | CompareOptions.IgnoreKanaType | CompareOptions.IgnoreWidth;

    private static readonly ConcurrentDictionary<string, string> LettersByWeight = new(ListAsciiWeights());
    private static readonly ConcurrentDictionary<Rune, string> Keys = new();

    /// <summary>Returns the key of a text. Its words are separated by single spaces.</summary>
    public static string From(string text)
    {
        var key = new StringBuilder(text.Length);
        foreach (var rune in text.EnumerateRunes())
        {
            if (rune.Value is >= ' ' and <= '~' and not '`')
            {
                Append(key, char.ToLowerInvariant((char)rune.Value));
                continue;
            }

            foreach (var letter in Fold(rune))
                Append(key, letter);
        }

        // Composes Korean and Japanese syllables again, so that one doesn't match the beginning of another.
        return key.ToString().TrimEnd(' ').Normalize(NormalizationForm.FormC);
    }

    /// <summary>Returns the key of a title, followed by that of its spelling without <see cref="Umlauts"/>.</summary>
    /// <remarks>No key of a search has a line break, so no phrase reaches from one spelling into the other.</remarks>
    internal static string FromTitle(string title) =>
        Umlauts.OccurIn(title) ? $"{From(title)} \n {From(Umlauts.SpellOut(title))}" : From(title);

    private static void Append(StringBuilder key, char letter)
    {
        if (letter != ' ' || (key.Length > 0 && key[^1] != ' '))
            key.Append(letter);
    }

    private static string Fold(Rune rune) =>
        rune.Value switch
        {
            // Keyboards and their automatic corrections exchange these characters.
            '`' or '´' or '‘' or '’' or '‚' or '‛' or 'ʼ' or 'ʻ' or '′' => "'",
            '“' or '”' or '„' or '‟' or '″' => "\"",
            '‐' or '‑' or '‒' or '–' or '—' or '−' => "-",
            '×' or '✕' or '⨯' => "x",

            // The Turkish capital of this letter is I.
            'ı' => "i",

            // The collation ignores this dot, but the decomposition makes it a character of its own.
            'Ŀ' or 'ŀ' => "l",

            // Japanese voicing marks make other syllables: パン is bread, and ハン isn't.
            '\u3099' or '゛' => "\u3099",
            '\u309A' or '゜' => "\u309A",

            // So do the tone marks and signs of Thai, Lao, Burmese and Khmer: ข้าว is rice, and ข่าว is news.
            (>= '\u0E47' and <= '\u0E4D') or (>= '\u0EC8' and <= '\u0ECD') => rune.ToString(),
            (>= '\u1036' and <= '\u1038') or (>= '\u17C6' and <= '\u17CB') => rune.ToString(),

            // Normalize rejects this character.
            0xFFFE => "\uFFFD",
            _ when Rune.IsWhiteSpace(rune) => " ",

            // These equal no other letter, and a million of them would fill the tables.
            _ when Rune.GetUnicodeCategory(rune) is UnicodeCategory.OtherNotAssigned or UnicodeCategory.PrivateUse => rune.ToString(),
            _ => Keys.GetOrAdd(rune, FoldLetter),
        };

    private static string FoldLetter(Rune rune)
    {
        var letter = rune.ToString();
        var parts = letter.Normalize(NormalizationForm.FormKD);
        return parts == letter ? LettersByWeight.GetOrAdd(GetWeight(letter), letter) : string.Concat(parts.EnumerateRunes().Select(Fold));
    }

    /// <summary>The empty text has the weight of accents and invisible characters. Pairs have those of letters such as ß and œ.</summary>
    private static IEnumerable<KeyValuePair<string, string>> ListAsciiWeights()
    {
        var characters = Enumerable.Range(' ', '~' - ' ' + 1).Select(code => char.ToLowerInvariant((char)code)).Distinct().ToList();
        var letters = characters.FindAll(char.IsAsciiLetter);
        string[] texts =
        [
            "",
            .. characters.Select(char.ToString),
            .. letters.SelectMany(_ => letters, (first, second) => $"{first}{second}"),
        ];
        return texts.Select(text => KeyValuePair.Create(GetWeight(text), text)).DistinctBy(pair => pair.Key);
    }

    private static string GetWeight(string text) =>
        Convert.ToHexString(CultureInfo.InvariantCulture.CompareInfo.GetSortKey(text, PrimaryWeight).KeyData);
}

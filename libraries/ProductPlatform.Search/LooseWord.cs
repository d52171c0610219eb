using System.Text.RegularExpressions;

namespace ProductPlatform.Search;

/// <summary>The ways in which a similar title can write a word of a search: with other punctuation, other spaces, no article, or typing errors.</summary>
internal sealed partial class LooseWord
{
    private const int MaxLength = 64;
    private const int MaxStackLength = 256;

    /// <summary>Each further part doubles the number of spellings. "40x50x70cm" has six.</summary>
    private const int MaxParts = 6;

    /// <summary>Shorter parts occur in unrelated titles.</summary>
    private const int MinIndependentLength = 3;

    private readonly string _key;
    private readonly List<Range> _parts;

    internal LooseWord(string key)
    {
        _key = TimesSign.Replace(Scripts.RemoveArticle(key), "x");
        _parts = WordParts.Split(_key);
        var parts = _parts.ConvertAll(part => _key[part]);
        Joined = string.Concat(parts);
        MaxErrors = TypingErrors.CountAllowed(Joined);
        var areWords = parts.Count > 1 && parts.TrueForAll(part => part.Length >= MinIndependentLength && char.IsLetter(part[0]));
        IndependentParts = areWords ? parts : [];
    }

    /// <summary>The word without punctuation.</summary>
    internal string Joined { get; }

    internal int MaxErrors { get; }

    /// <summary>Whether too little is left of the word to tell titles apart, as of "-", "&amp;" and "(L)".</summary>
    internal bool IsNegligible => Joined.Length < 2;

    /// <summary>The words of "blue/white", which a title can have in any order. Empty for other words.</summary>
    internal List<string> IndependentParts { get; }

    /// <summary>Such as "50 x 70" and "50*70" for "50x70", and "sun glasses" for "sunglasses".</summary>
    internal List<string> Spellings =>
        field ??= [
            .. SeparateParts().Prepend(Joined).SelectMany(text => new[] { text, TimesSign.Replace(text, "*") }).Union(SeparateCharacters()),
        ];

    private string Spaced => string.Join(' ', _parts.Select(part => _key[part]));

    /// <summary>Returns whether the key of a word has other spellings. A short word or number has none.</summary>
    internal static bool CanVary(string key) =>
        key.Length is > 0 and <= MaxLength
        && !key.Contains(' ')
        && (key.Length > TypingErrors.ShortLength || !(key.All(Scripts.IsLetter) || key.All(char.IsDigit)));

    internal bool Matches(string titleKey) =>
        IsIn(titleKey)
        || Spellings.Exists(titleKey.Contains)
        || (IndependentParts.Count > 0 && IndependentParts.TrueForAll(titleKey.Contains));

    /// <summary>Returns whether a text has the word if punctuation and typing errors don't count.</summary>
    internal bool IsIn(ReadOnlySpan<char> text)
    {
        var buffer = text.Length <= MaxStackLength ? stackalloc char[text.Length] : new char[text.Length];
        var joined = WordParts.RemovePunctuation(text, buffer);

        // Punctuation can also end the word: "pots" finds "pot-holder".
        return TypingErrors.IsSimilar(joined, Joined, MaxErrors)
            || (MaxErrors == 1 && joined.Length < text.Length && TypingErrors.IsSimilar(text, Joined, MaxErrors));
    }

    /// <summary>Like <see cref="IsIn"/>, for a long text. It compares only the words with the right first letter, if the script has spaces.</summary>
    internal bool IsAmongWords(ReadOnlySpan<char> text, SearchBudget budget)
    {
        if (Scripts.JoinsWords(Joined[0]))
            return budget.TrySpend(text.Length * Joined.Length) && IsIn(text);

        for (var start = text.StartsWith(Joined[0]) ? 0 : FindInitial(text); start >= 0; start = FindInitial(text))
        {
            text = text[start..];
            var word = text.IndexOf(' ') is >= 0 and var end ? text[..end] : text;
            if (budget.TrySpend(word.Length * Joined.Length) && IsIn(word))
                return true;
        }

        return false;
    }

    private int FindInitial(ReadOnlySpan<char> text) => text.IndexOf([' ', Joined[0]]) is >= 0 and var space ? space + 1 : -1;

    private List<string> SeparateParts()
    {
        if (_parts.Count is 0 or > MaxParts)
            return [Spaced];

        List<string> spellings = [_key[_parts[0]]];
        foreach (var (previous, part) in _parts.Zip(_parts.Skip(1)))
        {
            string[] endings = [" " + _key[part], _key[previous.End..part.End]];
            spellings = [.. spellings.SelectMany(_ => endings, string.Concat)];
        }

        return spellings;
    }

    /// <summary>A space can also be missing within a part. A plain number stays whole, because its digits occur in many titles.</summary>
    private IEnumerable<string> SeparateCharacters()
    {
        if (MaxErrors == 0 && _parts.Count is < 2 or > MaxParts)
            return [];

        var text = MaxErrors > 0 ? Joined : Spaced;
        return Enumerable.Range(1, text.Length - 1).Where(at => text[at - 1] != ' ' && text[at] != ' ').Select(at => text.Insert(at, " "));
    }

    [GeneratedRegex("(?<=[0-9] ?)[x*](?= ?[0-9])", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex TimesSign { get; }
}

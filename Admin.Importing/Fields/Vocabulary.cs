using System.Text.RegularExpressions;

namespace Admin.Importing.Fields;

/// <summary>Terms that are recognized regardless of case, accents, spaces and punctuation.</summary>
/// <param name="lines">Terms that are separated by commas, the preferred ones first.</param>
public sealed partial class Vocabulary(params string[] lines)
{
    private const int MaxLength = 100;

    /// <summary>A shorter term would be part of unrelated words.</summary>
    private const int MinPartLength = 5;

    private readonly Dictionary<string, int> _ranks = lines
        .SelectMany(line => line.Split(','))
        .Select(Simplify)
        .Distinct()
        .Index()
        .ToDictionary(term => term.Item, term => term.Index);

    /// <summary>Splits a heading such as <c>product_online</c> or <c>salePrice</c>.</summary>
    public static string[] GetWords(string text) =>
        text.Length > MaxLength ? [] : WordBoundary.Split(text).Where(word => word.Length > 0).ToArray();

    public bool Contains(string text) => FindRank(text) is not null;

    /// <summary>Whether a term is a word of a text. A long term can also be part of one, as in "Nettopreis".</summary>
    public bool OccursIn(string text) =>
        GetWords(text) is { Length: > 0 } words
        && Simplify(text) is var whole
        && (words.Any(Contains) || _ranks.Keys.Any(term => term.Length >= MinPartLength && whole.Contains(term, StringComparison.Ordinal)));

    /// <summary>Returns the position of a term; null if it is unknown.</summary>
    public int? FindRank(string text) => text.Length <= MaxLength && _ranks.TryGetValue(Simplify(text), out var rank) ? rank : null;

    private static string Simplify(string text)
    {
        // Normalize throws for invalid characters, so they are removed first. The second pass removes the accents that it has split off.
        var letters = KeepLetters(text);
        return (Ascii.IsValid(letters) ? letters : KeepLetters(letters.Normalize(NormalizationForm.FormKD))).ToLowerInvariant();
    }

    private static string KeepLetters(string text) =>
        text.All(char.IsLetterOrDigit) ? text : string.Concat(text.Where(char.IsLetterOrDigit));

    [GeneratedRegex(@"[^\p{L}\p{M}]+|(?<=\p{Ll}\p{M}*)(?=\p{Lu})", RegexOptions.None, 5000)]
    private static partial Regex WordBoundary { get; }
}

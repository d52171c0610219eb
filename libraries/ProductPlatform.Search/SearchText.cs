using System.Linq.Expressions;
using System.Text.RegularExpressions;

namespace ProductPlatform.Search;

/// <summary>Parses search input, which contains words in any order and phrases in quotation marks.</summary>
public static partial class SearchText
{
    /// <summary>Callers refuse a longer search. The time to find the end of a phrase grows with the square of the length.</summary>
    public const int MaxLength = 1000;

    // Whitespace, and invisible characters that are often copied with text.
    private const string Space = @"\s\u200B\u200E\u200F\u202A-\u202E\u2060\u2066-\u2069\uFEFF";
    private const string Quotes = "\"“”„‟«»「」『』＂";

    // The Latin letters, also in their wide forms, and the scripts of Asia that attach their words to them.
    private const string Latin = "A-Za-zＡ-Ｚａ-ｚ";
    private const string Attached = @"\u0E00-\u0EFF\u3040-\u30FF\u3400-\u9FFF\uAC00-\uD7A3";
    private const string SingleQuotes = "'‘’‚‛‹›";

    private static readonly char[] OpeningMarks = [.. "¿¡"];
    private static readonly char[] ClosingMarks = [.. ",;:.!?…、。，；：！？،؟"];

    private static readonly HashSet<string> Conjunctions = new(
        ["&", "and", "und", "et", "y", "e", "en", "och"],
        StringComparer.OrdinalIgnoreCase
    );

    /// <summary>Returns the words and phrases. A quotation mark inside a word, as in 5", belongs to the word.</summary>
    public static IReadOnlyList<string> Parse(string text) => Parse(Terms().Matches(text), word => [word]);

    /// <summary>
    /// Also removes the punctuation of a sentence around the words, unless the search has nothing else. A conjunction between two words is
    /// optional, because a title can have "&amp;" for "and", or the reverse. A change of the script separates words: "Kindle対応".
    /// </summary>
    internal static IReadOnlyList<string> ParseSentence(string text)
    {
        var all = Terms().Matches(text);
        var required = all.Where((term, index) => index == 0 || index == all.Count - 1 || !Conjunctions.Contains(term.Value));
        var terms = Parse(required, word => ScriptChanges().Split(word.TrimStart(OpeningMarks).TrimEnd(ClosingMarks)));
        return terms.Count > 0 ? terms : Parse(text);
    }

    /// <summary>Filters rows other than products in the database. They must match every word and phrase, in either canonical form.</summary>
    /// <param name="matches">Creates the condition for one word or phrase.</param>
    /// <param name="findSynonyms">Returns other texts that match instead of a word or phrase.</param>
    public static IQueryable<T> Search<T>(
        this IQueryable<T> rows,
        string text,
        Func<string, Expression<Func<T, bool>>> matches,
        Func<string, IEnumerable<string>>? findSynonyms = null
    ) =>
        Parse(text)
            .Select(term => GetForms(term).Concat(findSynonyms?.Invoke(term) ?? []))
            .Aggregate(rows, (found, forms) => found.Where(forms.Select(matches).Aggregate(Or)));

    private static List<string> Parse(IEnumerable<Match> terms, Func<string, string[]> readWords) =>
        [
            .. terms
                .SelectMany(match => match.Groups["phrase"] is { Success: true } phrase ? [phrase.Value.Trim()] : readWords(match.Value))
                .Where(term => term.Length > 0)
                .Distinct(StringComparer.Ordinal),
        ];

    private static IEnumerable<string> GetForms(string term) =>
        new[] { term, CanonicalForm.Compose(term), CanonicalForm.Decompose(term) }.Distinct(StringComparer.Ordinal);

    private static Expression<Func<T, bool>> Or<T>(Expression<Func<T, bool>> one, Expression<Func<T, bool>> other) =>
        Expression.Lambda<Func<T, bool>>(Expression.OrElse(one.Body, Expression.Invoke(other, one.Parameters)), one.Parameters);

    [GeneratedRegex(
        $"[{Quotes}](?<phrase>.+?)[{Quotes}](?![^{Space}])|[{SingleQuotes}](?<phrase>.+?)[{SingleQuotes}](?![^{Space}])|[^{Space}]+",
        RegexOptions.Singleline,
        matchTimeoutMilliseconds: 1000
    )]
    private static partial Regex Terms();

    /// <summary>A single letter belongs to its neighbor, as in "Tシャツ".</summary>
    [GeneratedRegex(
        $"(?=[{Attached}])(?<=[{Latin}][{Latin}0-9]+)|(?<=[{Attached}])(?=[{Latin}][{Latin}0-9])",
        RegexOptions.None,
        matchTimeoutMilliseconds: 1000
    )]
    private static partial Regex ScriptChanges();
}

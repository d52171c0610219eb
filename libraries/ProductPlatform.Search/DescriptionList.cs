using System.Text;

namespace ProductPlatform.Search;

/// <param name="Title">The text that the <see cref="TitleList"/> has for the product.</param>
public sealed record DescriptionRow(int Id, string Title, string? Description);

/// <summary>
/// Searches descriptions in a bounded amount of memory. A word must match the beginning of a word, because a long text contains too many
/// words by accident: "ash" doesn't find "dishwasher". The object is immutable.
/// </summary>
public sealed class DescriptionList
{
    public const int MaxProducts = 10_000;

    /// <summary>A character needs two bytes.</summary>
    public const int MaxCharacters = 2_000_000;

    /// <summary>Turns the digit before it into an emoji. A key would omit it like an accent.</summary>
    private const char Keycap = '\u20E3';

    /// <summary>The newest first.</summary>
    private readonly List<Entry> _products;

    /// <summary>The newest product that didn't fit. No older one is added, even if room becomes free.</summary>
    private readonly int? _firstOmitted;

    private DescriptionList(List<Entry> products, int? firstOmitted) => (_products, _firstOmitted) = (products, firstOmitted);

    public static DescriptionList Empty { get; } = new([], firstOmitted: null);

    /// <summary>Whether the list has ended at one of its limits.</summary>
    public bool IsFull => _firstOmitted is not null;

    /// <summary>Returns a list with the newest of the products that fit.</summary>
    /// <param name="stored">New and changed products.</param>
    /// <param name="gone">Products that have left the shop.</param>
    public DescriptionList With(IEnumerable<DescriptionRow> stored, IEnumerable<int> gone)
    {
        List<Entry> added = [.. stored.Where(row => IsListed(row.Id)).Select(CreateEntry)];
        HashSet<int> replaced = [.. added.Select(product => product.Id), .. gone.Where(IsListed)];
        if (replaced.Count == 0)
            return this;

        List<Entry> products = [];
        var characters = 0;
        foreach (var product in _products.Where(old => !replaced.Contains(old.Id)).Concat(added).OrderByDescending(entry => entry.Id))
        {
            characters += product.TitleKey.Length + product.Words.Length;
            if (products.Count == MaxProducts || characters > MaxCharacters)
                return new DescriptionList(products, product.Id);

            products.Add(product);
        }

        return new DescriptionList(products, _firstOmitted);
    }

    /// <summary>Returns the products with a description that have each word of the search in it or in their title.</summary>
    public IEnumerable<int> Find(TitleQuery query) => FindEntries(query).Select(product => product.Id);

    /// <summary>Divides the results of <see cref="Find"/> by the number of words that their titles have, the most first.</summary>
    public IEnumerable<IEnumerable<int>> FindRanked(TitleQuery query) =>
        FindEntries(query).GroupBy(product => query.CountIn(product.TitleKey), product => product.Id).OrderByDescending(group => group.Key);

    /// <summary>Like <see cref="Find"/>, but the words can have typing errors. When its budget ends, it finds fewer products.</summary>
    public List<int> FindSimilar(TitleQuery query)
    {
        var budget = new SearchBudget();
        return [.. FindEntries(query, IsSimilar).Select(product => product.Id)];

        bool IsSimilar(SearchTerm term, Entry product) =>
            term is { CanVary: true, Loose.MaxErrors: > 0 }
            && (term.Loose.IsAmongWords(product.TitleKey, budget) || term.Loose.IsAmongWords(product.Words, budget));
    }

    /// <param name="isSimilar">Decides about a term that the product doesn't have.</param>
    private IEnumerable<Entry> FindEntries(TitleQuery query, Func<SearchTerm, Entry, bool>? isSimilar = null)
    {
        var terms = query.Terms.ConvertAll(term => (Term: term, Words: GetPattern(term.Key)));
        return _products.Where(product =>
            product.Words.Length > 0
            && terms.TrueForAll(term =>
                term.Term.Matches(product.Id, product.TitleKey)
                || (term.Words.Length > 0 && product.Words.Contains(term.Words, StringComparison.Ordinal))
                || isSimilar?.Invoke(term.Term, product) == true
            )
        );
    }

    private bool IsListed(int id) => !IsFull || id > _firstOmitted;

    private static Entry CreateEntry(DescriptionRow row) =>
        row.Description is null
            ? new Entry(row.Id, "", "")
            : new Entry(row.Id, SearchKey.FromTitle(row.Title), ListWords(row.Description.Replace(Keycap, ' ')));

    /// <summary>Only the words with umlauts are repeated in their other spelling, because the list has a limited size.</summary>
    private static string ListWords(string description)
    {
        var words = SeparateWords(SearchKey.From(description));
        if (!Umlauts.OccurIn(description))
            return words;

        var withUmlauts = string.Join(' ', description.Split().Where(Umlauts.OccurIn).Distinct());
        return $"{words}\n{SeparateWords(SearchKey.From(Umlauts.SpellOut(withUmlauts)))}";
    }

    /// <summary>A word of a script that joins its words matches anywhere.</summary>
    private static string GetPattern(string key) =>
        SeparateWords(key) switch
        {
            [_, var first, ..] words when Scripts.JoinsWords(first) => words[1..],
            var words => words,
        };

    /// <summary>Returns the words without punctuation, each after one space. A number, a symbol, an emoji or another script begins a word.</summary>
    private static string SeparateWords(string key)
    {
        var words = new StringBuilder(key.Length + 1);
        Span<char> buffer = stackalloc char[2];
        var isInWord = false;
        var kind = (IsDigit: false, JoinsWords: false);
        foreach (var rune in key.EnumerateRunes())
        {
            var isGap = rune.Value == ' ' || Rune.IsPunctuation(rune);
            var isSymbol =
                Rune.IsSymbol(rune) || Rune.GetUnicodeCategory(rune) is UnicodeCategory.PrivateUse or UnicodeCategory.OtherNotAssigned;
            var continuesWord = isInWord && !isSymbol && kind == (Rune.IsDigit(rune), Scripts.JoinsWords(rune.Value));
            if (!isGap)
                words.Append(continuesWord ? "" : " ").Append(buffer[..rune.EncodeToUtf16(buffer)]);

            isInWord = !isGap && !isSymbol;
            kind = (Rune.IsDigit(rune), Scripts.JoinsWords(rune.Value));
        }

        return words.ToString();
    }

    private sealed record Entry(int Id, string TitleKey, string Words);
}

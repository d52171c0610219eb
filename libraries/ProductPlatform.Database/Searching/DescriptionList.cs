using System.Text;

namespace ProductPlatform.Database.Searching;

/// <param name="Title">The text that the <see cref="TitleIndex{TContext}"/> has for the product.</param>
public sealed record DescriptionRow(int Id, string Title, string? Description);

/// <summary>
/// Searches descriptions in a bounded amount of memory. A word must match the beginning of a word, because a long text contains too many
/// words by accident: "ash" doesn't find "dishwasher".
/// </summary>
public sealed class DescriptionList
{
    public const int MaxProducts = 10_000;

    /// <summary>A character needs two bytes.</summary>
    public const int MaxCharacters = 2_000_000;

    /// <summary>Turns the digit before it into an emoji. A key would omit it like an accent.</summary>
    private const char Keycap = '\u20E3';

    private readonly List<(int Id, string TitleKey, string Words)> _products = [];

    private DescriptionList() { }

    /// <summary>Whether the list has ended at one of its limits.</summary>
    public bool IsFull { get; private set; }

    /// <param name="rows">The products, the most important first. Those after a limit aren't read.</param>
    public static async Task<DescriptionList> ReadAsync(IAsyncEnumerable<DescriptionRow> rows)
    {
        var list = new DescriptionList();
        var products = 0;
        var characters = 0;
        await foreach (var row in rows)
        {
            var titleKey = row.Description is null ? "" : SearchKey.FromTitle(row.Title);
            var words = row.Description is null ? "" : ListWords(row.Description.Replace(Keycap, ' '));
            products++;
            characters += titleKey.Length + words.Length;
            list.IsFull = products > MaxProducts || characters > MaxCharacters;
            if (list.IsFull)
                break;
            if (words.Length > 0)
                list._products.Add((row.Id, titleKey, words));
        }

        return list;
    }

    /// <summary>Returns the products with a description that have each word of the search in it or in their title.</summary>
    public IEnumerable<int> Find(TitleQuery query)
    {
        var terms = query.Terms.ConvertAll(term => (Term: term, Words: GetPattern(term.Key)));
        return _products
            .Where(product =>
                terms.TrueForAll(term =>
                    term.Term.Matches(product.Id, product.TitleKey)
                    || (term.Words.Length > 0 && product.Words.Contains(term.Words, StringComparison.Ordinal))
                )
            )
            .Select(product => product.Id);
    }

    /// <summary>Only the words with umlauts are repeated in their other spelling, because the list has a limited size.</summary>
    private static string ListWords(string description)
    {
        var words = SeparateWords(SearchKey.From(description));
        if (!Umlauts.OccurIn(description))
            return words;

        var withUmlauts = string.Join(' ', description.Split().Where(Umlauts.OccurIn).Distinct());
        return $"{words}\n{SeparateWords(SearchKey.From(Umlauts.SpellOut(withUmlauts)))}";
    }

    /// <summary>Thai, Chinese, Japanese and other scripts from U+0E00 have no spaces between words, so they match anywhere.</summary>
    private static string GetPattern(string key) =>
        SeparateWords(key) switch
        {
            [_, >= '\u0E00', ..] words => words[1..],
            var words => words,
        };

    /// <summary>Returns the words without punctuation, each after one space. A number, a symbol or an emoji is a word of its own.</summary>
    private static string SeparateWords(string key)
    {
        var words = new StringBuilder(key.Length + 1);
        Span<char> buffer = stackalloc char[2];
        var isInWord = false;
        var isInNumber = false;
        foreach (var rune in key.EnumerateRunes())
        {
            var isGap = rune.Value == ' ' || Rune.IsPunctuation(rune);
            var isSymbol =
                Rune.IsSymbol(rune) || Rune.GetUnicodeCategory(rune) is UnicodeCategory.PrivateUse or UnicodeCategory.OtherNotAssigned;
            var continuesWord = isInWord && !isSymbol && isInNumber == Rune.IsDigit(rune);
            if (!isGap)
                words.Append(continuesWord ? "" : " ").Append(buffer[..rune.EncodeToUtf16(buffer)]);

            isInWord = !isGap && !isSymbol;
            isInNumber = Rune.IsDigit(rune);
        }

        return words.ToString();
    }
}

using CsCheck;
using ProductPlatform.Search;

namespace ProductPlatform.UnitTests.Searching;

public sealed class TitleListPropertyTests
{
    /// <summary>With few different letters, random searches have matches.</summary>
    private static readonly Gen<string> Letter = Gen.OneOf<string>(
        "a",
        "Ä",
        "s",
        "ß",
        "1",
        "2",
        "'",
        "’",
        " ",
        " ",
        "\u0308",
        "\u00A0",
        "🍣",
        "\uFFFE",
        "\uD800"
    );

    private static readonly Gen<string> Title = Letter.Array[0, 12].Select(letters => string.Concat(letters));

    private static readonly Gen<string> Search = Letter
        .Array[1, 5]
        .Select(Gen.Bool, (letters, isPhrase) => isPhrase ? $"\"{string.Concat(letters)}\"" : string.Concat(letters))
        .Array[1, 3]
        .Select(terms => string.Join(' ', terms));

    [Fact]
    public async Task Only_changes_of_the_titles_make_a_new_index_necessary()
    {
        var mugs = Enumerable.Range(1, 1000).Reverse().Select(id => new TitleRow(id, $"Mug {id}")).ToList();
        var list = await TitleList.ReadAsync(mugs.ToAsyncEnumerable());

        var renamed = list.Apply(mugs.ConvertAll(mug => mug with { Title = $"Cup {mug.Id}" }));

        Assert.False(list.Apply(mugs).IsFragmented);
        Assert.True(renamed.IsFragmented);
        Assert.Equal(1000, renamed.Apply(mugs).Find(new TitleQuery("mug")).Count);
        Assert.Equal(0, renamed.Apply(mugs).Find(new TitleQuery("cup")).Count);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(40)]
    [InlineData(4000)]
    public async Task The_index_finds_what_a_comparison_of_each_title_finds(int size)
    {
        var random = new PCG(1, (ulong)size);
        var titles = Enumerable.Range(1, size).ToDictionary(row => 2 * row, _ => (string?)Next(Title));
        var list = await TitleList.ReadAsync(titles.Select(title => new TitleRow(title.Key, title.Value)).ToAsyncEnumerable());
        var changes = Next(Gen.Int[1, 2 * size + 5].Select(Title.Null(), (id, title) => new TitleRow(id, title)).List[30]);
        changes.ForEach(change => titles[change.Id] = change.Title);
        list = list.Apply(changes);
        var keys = titles
            .Where(title => title.Value is not null)
            .ToDictionary(title => title.Key, title => SearchKey.FromTitle(title.Value!));

        foreach (var search in Next(Search.Array[300]))
        {
            var terms = SearchText.Parse(search).Select(term => new SearchTerm(SearchKey.From(term), ParseId(term))).ToList();
            if (terms.Exists(term => term.Key.Length == 0))
                continue;

            var expected = keys.Keys.Where(id => terms.TrueForAll(term => term.Matches(id, keys[id]))).Order().ToList();
            var found = list.Find(new TitleQuery(search, ParseId));

            Assert.True(expected.SequenceEqual(found.Ascending()), search);
            Assert.Equal(expected.Count, found.Count);
            Assert.True(expected.OrderDescending().SequenceEqual(found.Descending()), search);
            Assert.True(expected.Where(id => id > size).SequenceEqual(found.Ascending(size)), search);
            Assert.True(expected.SequenceEqual(titles.Keys.Order().Where(found.Contains)), search);

            var query = new TitleQuery(search);
            using var started = new TitleSearch(list, query);
            var (atWordStarts, insideWords) = started.FindRanked();
            var groups = list.Find(query).Ascending().ToLookup(id => query.MatchesWordStarts(keys[id]));
            Assert.True(groups[true].SequenceEqual(atWordStarts.Ascending()), search);
            Assert.True(groups[false].SequenceEqual(insideWords.Ascending()), search);
        }

        Assert.Equal(0, list.Find(new TitleQuery("\u0308")).Count);

        T Next<T>(Gen<T> generator) => generator.Generate(random, null, out _);
    }

    private static int? ParseId(string word) => int.TryParse(word, out var id) ? id : null;
}

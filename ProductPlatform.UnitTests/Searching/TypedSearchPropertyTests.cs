using CsCheck;
using ProductPlatform.Fixtures.Typing;
using ProductPlatform.Search;

namespace ProductPlatform.UnitTests.Searching;

/// <summary>Each title is searched twice: as product 1 in the index, and as product 2 among the later changes.</summary>
public sealed class TypedSearchPropertyTests
{
    private static readonly int[] Both = [1, 2];

    [Fact]
    public void Words_are_found_in_any_order_and_form_and_with_the_punctuation_of_a_sentence()
    {
        var searches =
            from words in Words.Any.Array[1, 3]
            from title in Gen.Const(string.Join(' ', words)).AsEntered()
            from separator in Gen.OneOf(" ", ", ", "; ")
            from ending in Gen.OneOf("", "?", " ?", ".", "!")
            from text in Gen.Const(string.Join(separator, words.Reverse()) + ending).AsEntered()
            select (title, text);

        searches.ForAll(sample => AssertExact(sample.title, sample.text));
    }

    [Fact]
    public void An_ampersand_and_a_conjunction_find_each_other()
    {
        var searches =
            from words in Words.Any.Array[2]
            from conjunction in Gen.OneOf("and", "und", "et", "y").InAnyCase()
            select (Sign: string.Join(" & ", words), Word: string.Join($" {conjunction} ", words));

        searches.ForAll(
            sample =>
            {
                AssertExact(sample.Sign, sample.Word);
                AssertExact(sample.Word, sample.Sign);
            },
            count: 500
        );
    }

    [Fact]
    public void Umlauts_can_be_spelled_out()
    {
        var letter = Gen.OneOf(
            Gen.Char[Words.English].Select(plain => (Written: $"{plain}", Typed: $"{plain}")),
            Gen.OneOf<(string Written, string Typed)>(("ä", "ae"), ("ö", "oe"), ("ü", "ue"), ("ß", "ss"))
        );
        var searches =
            from letters in letter.Array[2, 12]
            from title in Gen.Const(string.Concat(letters.Select(pair => pair.Written))).AsEntered()
            select (title, text: string.Concat(letters.Select(pair => pair.Typed)));

        searches.ForAll(sample => AssertExact(sample.title, sample.text));
    }

    [Fact]
    public void An_article_number_is_similar_with_any_separators()
    {
        var searches =
            from letters in Words.Any
            from numbers in Words.From(Words.Digits, 1, 4).Array[1, 2]
            from written in Gen.OneOf("", "-", ".", "/", "_", " ")
            from typed in Gen.OneOf("", "-", ".", "/", "_", " ")
            let parts = numbers.Prepend(letters)
            select (title: string.Join(written, parts), text: string.Join(typed, parts));

        searches.ForAll(sample => AssertSimilar(sample.title, sample.text));
    }

    [Fact]
    public void A_size_is_similar_with_any_spaces()
    {
        var searches =
            from sides in Gen.Int[1, 300].Array[2, 3]
            from signs in Gen.OneOf("x", "X", "×", " x ", " × ").Array[2]
            from units in Gen.OneOf("cm", " cm").Array[2]
            select (title: $"Print {string.Join(signs[0], sides)}{units[0]}", text: string.Join(signs[1], sides) + units[1]);

        searches.ForAll(sample => AssertSimilar(sample.title, sample.text));
    }

    [Fact]
    public void A_word_with_one_typing_error_after_its_first_letter_is_similar()
    {
        var searches =
            from alphabet in Gen.OneOf("abcdefgh", "вгджзклм", "กขคงจมลว")
            from word in Words.From(alphabet, 4, 12)
            from at in Gen.Int[1, word.Length - 2]
            from letter in Gen.Char[alphabet]
            from text in Gen.OneOf(
                word.Remove(at, 1),
                word.Insert(at, $"{letter}"),
                word.Remove(at, 1).Insert(at, $"{letter}"),
                word.Remove(at, 1).Insert(at + 1, $"{word[at]}")
            )
            select (title: $"Old {word}, new", text);

        searches.ForAll(sample =>
        {
            var descriptions = DescriptionList.Empty.With([new DescriptionRow(1, "", sample.title)], gone: []);

            AssertSimilar(sample.title, sample.text);
            Assert.True(sample.text.Length == 3 || descriptions.FindSimilar(new TitleQuery(sample.text)) is [1]);
        });
    }

    [Fact]
    public void A_match_ranks_first_only_at_the_beginning_of_a_word()
    {
        // The search has none of the letters before it, so it occurs only once.
        var searches =
            from first in Words.From("abcdefghk")
            from text in Words.From("mnpqrstвжλñ", minLength: 1).Joined(" ", 1, 2)
            from separator in Gen.OneOf("", " ", "-", "/", " (", "’", "🌿")
            select (title: first + separator + text, text: $"\"{text}\"", isStart: separator.Length > 0);

        searches.ForAll(sample =>
        {
            using var search = Search(sample.title, sample.text);

            var (atWordStarts, insideWords) = search.FindRanked();

            Assert.Equal(sample.isStart ? Both : [], atWordStarts.Ascending());
            Assert.Equal(sample.isStart ? [] : Both, insideWords.Ascending());
        });
    }

    [Theory]
    [InlineData("Shorts", "shoe")]
    [InlineData("Blumentopf", "blue")]
    [InlineData("Bottle 15 l", "1.5")]
    [InlineData("Blue vase", "\"vase,\"")]
    [InlineData("Blue vase", "?")]
    [InlineData("เสื้อสีขาว", "ข้าว")]
    [InlineData("ชั้นวางข่าว", "ข้าว")]
    [InlineData("เสื่อ เสือ", "เสื้อ")]
    [InlineData("ເສື້ອ", "ເສືອ")]
    [InlineData("シャツ white", "Tシャツ")]
    [InlineData("Grüne Vase", "\"vase gruene\"")]
    public void Other_words_are_no_exact_match(string title, string text)
    {
        using var search = Search(title, text);

        Assert.Equal(0, search.FindExact().Count);
    }

    private static void AssertExact(string title, string text)
    {
        using var search = Search(title, text);
        var descriptions = DescriptionList.Empty.With([new DescriptionRow(1, "", title)], gone: []);

        Assert.Equal(Both, search.FindExact().Ascending());
        Assert.Equal([1], descriptions.Find(new TitleQuery(text)));
    }

    private static void AssertSimilar(string title, string text)
    {
        using var search = Search(title, text);

        Assert.Equal(Both, search.FindSimilar().Ascending());
    }

    /// <summary>The rows are in memory, so the list is read synchronously.</summary>
    private static TitleSearch Search(string title, string text)
    {
        var titles = TitleList.ReadAsync(new TitleRow[] { new(1, title), new(3, "陶器") }.ToAsyncEnumerable()).GetAwaiter().GetResult();
        return new TitleSearch(titles.Apply([new TitleRow(2, title)]), new TitleQuery(text));
    }
}

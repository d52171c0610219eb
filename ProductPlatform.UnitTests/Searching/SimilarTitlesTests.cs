using ProductPlatform.Database.Searching;

namespace ProductPlatform.UnitTests.Searching;

public sealed class SimilarTitlesTests
{
    [Theory]
    [InlineData("Kettle", "ketle", true)]
    [InlineData("Kettle", "kettles", true)]
    [InlineData("Kettle", "kettel", true)]
    [InlineData("Kettle", "kotel", false)]
    [InlineData("Red sunglasses", "sunglases", true)]
    [InlineData("Red sunglasses", "sunklases", true)]
    [InlineData("Red sunglasses", "zunklases", false)]
    [InlineData("Holzstuhl", "stul", true)]
    [InlineData("Crème brûlée", "BRULEES", true)]
    [InlineData("Mug", "mag", false)]
    [InlineData("Chair 24", "24", true)]
    [InlineData("Chair 24", "25", false)]
    [InlineData("Sun glasses", "sunglasses", true)]
    [InlineData("Red kettle", "ketle blue", false)]
    public async Task A_word_can_have_one_error_and_a_long_word_two(string title, string word, bool expected)
    {
        var indexed = await TitleList.ReadAsync(new[] { new TitleRow(1, title) }.ToAsyncEnumerable());

        var found = indexed.Apply([new TitleRow(2, title)]).FindSimilar(new TitleQuery(word));

        Assert.Equal(expected ? [1, 2] : [], found.Ascending());
    }

    [Fact]
    public async Task The_budget_ends_the_comparisons_with_very_many_similar_words()
    {
        var titles = await TitleList.ReadAsync(AsyncEnumerable.Range(1, 50_000).Select(id => new TitleRow(id, $"handmade{id}")));

        Assert.InRange(titles.FindSimilar(new TitleQuery("handmaid")).Count, 1_000, 25_000);
    }
}

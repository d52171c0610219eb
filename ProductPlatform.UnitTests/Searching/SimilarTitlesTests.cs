using ProductPlatform.Search;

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
    [InlineData("Stoneware mug", "mgu", true)]
    [InlineData("Stoneware mug", "stoneware muh", true)]
    [InlineData("Stoneware mug", "rug", false)]
    [InlineData("Smug cat", "muh", false)]
    [InlineData("Mug", "mu", true)]
    [InlineData("Mug", "mo", false)]
    [InlineData("Vase SAMPLE-01", "lamp", false)]
    [InlineData("Stamp", "lamp", false)]
    [InlineData("Guitar Music", "mugs", false)]
    [InlineData("Charger", "chair", false)]
    [InlineData("Chart", "chair", false)]
    [InlineData("Tables", "tabel", true)]
    [InlineData("Pot-holder", "pots", true)]
    [InlineData("ข้าวหอมมะลิ", "ข้าวหอมมลิ", true)]
    [InlineData("เสื้อสีขาว", "เสือ", true)]
    [InlineData("चाय की केतली", "केतलि", true)]
    [InlineData("إبريق قهوة نحاسي", "القهوة", true)]
    [InlineData("كوب شاي", "للشاي", true)]
    [InlineData("Chair 24", "24", true)]
    [InlineData("Chair 24", "25", false)]
    [InlineData("Sun glasses", "sunglasses", true)]
    [InlineData("Red kettle", "ketle blue", false)]
    [InlineData("Linen T-Shirt", "t-shirts", true)]
    [InlineData("Toy e-car", "e-cars", true)]
    [InlineData("Vase, white and blue", "blue/white", true)]
    [InlineData("Salt and pepper mill", "(salt & pepper)", true)]
    [InlineData("Frame 13 x 18", "13*18", true)]
    [InlineData("Frame 13*18 cm", "13×18cm", true)]
    [InlineData("Salt mill", "&", false)]
    [InlineData("Lamp AB-1043", "AB1042", false)]
    [InlineData("Box of 50, 70 cm", "50x70", false)]
    public async Task A_word_can_have_one_error_and_a_long_word_two(string title, string word, bool expected)
    {
        var indexed = await TitleList.ReadAsync(new[] { new TitleRow(1, title) }.ToAsyncEnumerable());

        using var search = new TitleSearch(indexed.Apply([new TitleRow(2, title)]), new TitleQuery(word));

        Assert.Equal(expected ? [1, 2] : [], search.FindSimilar().Ascending());
    }

    [Fact]
    public async Task One_search_finds_the_exact_titles_and_then_the_similar_ones()
    {
        string[] names = ["Red pots", "Red tulip pot", "Blue pots", "Red mug"];
        var titles = await TitleList.ReadAsync(names.Select((name, index) => new TitleRow(index + 1, name)).ToAsyncEnumerable());

        using var search = new TitleSearch(titles, new TitleQuery("red pots"));

        Assert.Equal([1], search.FindExact().Ascending());
        Assert.Equal([1, 2], search.FindSimilar().Ascending());
    }

    [Fact]
    public async Task A_short_word_that_a_title_has_is_no_typing_error()
    {
        var titles = await TitleList.ReadAsync(new TitleRow[] { new(1, "Cap"), new(2, "Cup"), new(3, "Cat") }.ToAsyncEnumerable());

        using var search = new TitleSearch(titles, new TitleQuery("cup"));

        Assert.Equal([2], search.FindSimilar().Ascending());
    }

    [Fact]
    public async Task The_budget_ends_the_comparisons_with_very_many_similar_words()
    {
        var titles = await TitleList.ReadAsync(AsyncEnumerable.Range(1, 50_000).Select(id => new TitleRow(id, $"handmade{id}")));

        using var search = new TitleSearch(titles, new TitleQuery("handmaid"));

        Assert.InRange(search.FindSimilar().Count, 1_000, 25_000);
    }
}

using ProductPlatform.Search;

namespace ProductPlatform.UnitTests.Searching;

public sealed class DescriptionListTests
{
    [Theory]
    [InlineData("Solid (ash).", "ASH", true)]
    [InlineData("Glazed in Málaga", "glaze malaga", true)]
    [InlineData("Hand-made", "\"hand made\" stool", true)]
    [InlineData("手作りの茶碗", "茶碗", true)]
    [InlineData("✅Dishwasher🌿Organic★new|raw+fine", "dishwasher organic new raw fine", true)]
    [InlineData("1\uFE0F\u20E3Wash \uF0B7Dry", "wash dry", true)]
    [InlineData("30×40 cm, €15", "40 15 30×40", true)]
    [InlineData("このケースはiPhoneとKindleに対応", "iphone kindle 対応", true)]
    [InlineData("このケースはiPhoneとKindleに対応", "kindle対応", true)]
    [InlineData("適用於iPhone15的手機殼", "手機殼iphone15", true)]
    [InlineData("このケースはiPhoneとKindleに対応", "\"kindle対応\"", false)]
    [InlineData("适用于iPhone手机", "iphone", true)]
    [InlineData("لطيف على البشرة", "بشرة", true)]
    [InlineData("מתאים למטבח", "מטבח", true)]
    [InlineData("ﾊﾟﾝの皿", "ぱん", true)]
    [InlineData("綿のハンカチ", "パン", false)]
    [InlineData("パンの皿", "ハン", false)]
    [InlineData("For the cup", "c++", false)]
    [InlineData("For the dishwasher", "ash", false)]
    [InlineData("Solid ash", "ash table", false)]
    [InlineData("Solid ash", "?", false)]
    public void A_word_matches_the_beginning_of_a_word(string description, string search, bool isFound)
    {
        var list = DescriptionList.Empty.With([new DescriptionRow(1, "Stool", description)], gone: []);

        Assert.Equal(isFound ? [1] : [], list.Find(new TitleQuery(search)));
    }

    [Theory]
    [InlineData("With a celadon glaze", "celdon", true)]
    [InlineData("With a celadon glaze", "stol celadon", true)]
    [InlineData("With a celadon glaze", "celdon bowl", false)]
    [InlineData("A sample for music lovers", "lamp", false)]
    [InlineData("A sample for music lovers", "mugs", false)]
    [InlineData("Number 1043", "1042", false)]
    [InlineData("ทำจากข้าวหอมมะลิ", "ข้าวหอมมลิ", true)]
    [InlineData("إبريق قهوة نحاسي", "القهوة", true)]
    public void A_similar_description_has_the_words_with_typing_errors(string description, string search, bool isFound)
    {
        var list = DescriptionList.Empty.With([new DescriptionRow(1, "Stool", description)], gone: []);

        Assert.Equal(isFound ? [1] : [], list.FindSimilar(new TitleQuery(search)));
    }

    [Fact]
    public void Titles_with_more_of_the_words_rank_first()
    {
        string[] titles = ["Teak table", "Adjustable teak lamp", "Teak daybed", "Oak table", "Walnut daybed"];
        var rows = titles.Select((title, index) => new DescriptionRow(index + 1, title, "Goes with our teak tables. Period: 1960s"));

        var groups = DescriptionList.Empty.With(rows, gone: []).FindRanked(new TitleQuery("teak table 1960s"));

        Assert.Equal(["1", "2", "4 3", "5"], groups.Select(ids => string.Join(' ', ids)));
    }

    [Theory]
    [InlineData(1, DescriptionList.MaxProducts)]
    [InlineData(4999, DescriptionList.MaxCharacters / 5000)]
    public void The_list_keeps_the_newest_products_within_its_limits(int length, int products)
    {
        var description = new string('a', length);
        var rows = Enumerable.Range(1, products + 2).Select(id => new DescriptionRow(id, "", description));

        var list = rows.Chunk(250).Aggregate(DescriptionList.Empty, (old, added) => old.With(added, gone: []));

        Assert.True(list.IsFull);
        Assert.Equal(Enumerable.Range(3, products).Reverse(), list.Find(new TitleQuery("a")));
    }
}

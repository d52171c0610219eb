using System.Text.RegularExpressions;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Tests.Shop;

/// <summary>Tests what the shop's search finds beyond the exact words of titles.</summary>
public sealed partial class ShopSearchTests(MainApiFixture main) : IClassFixture<MainApiFixture>
{
    private readonly string _word = Guid.NewGuid().ToString("N");

    [Theory]
    [InlineData(1, true)]
    [InlineData(6, false)]
    public async Task Similar_products_follow_few_exact_ones(int count, bool showsSimilar)
    {
        var similar = await main.AddProductAsync($"{_word} Tulip pot");
        List<int> exact = [];
        while (exact.Count < count)
            exact.Add(await main.AddProductAsync($"{_word} Cardboard pots"));

        var parts = (await main.Http.GetStringAsync($"/?q={_word}+pots")).Split("These products are similar");

        Assert.Equal(exact.OrderDescending(), ListProducts(parts[0]));
        Assert.Equal(showsSimilar ? [similar] : [], parts.Skip(1).SelectMany(ListProducts));
    }

    [Fact]
    public async Task A_word_comes_before_newer_products_that_contain_its_letters()
    {
        var table = await main.AddProductAsync($"{_word} Side-table", id: 1);
        var lamp = await main.AddProductAsync($"{_word} Adjustable lamp", details: new() { Description = "For a table." }, id: 2);
        var cloth = await main.AddProductAsync($"{_word} Cloth", details: new() { Description = "For a table." }, id: 3);

        Assert.Equal([lamp, cloth], ListProducts(await main.Http.GetStringAsync($"/?q={_word}+table+for")));
        Assert.Equal([table, lamp, cloth], ListProducts(await main.Http.GetStringAsync($"/?q={_word}+table")));
        Assert.Equal([cloth, lamp, table], ListProducts(await main.Http.GetStringAsync($"/?q={_word}+table&sort=newest")));
    }

    [Fact]
    public async Task A_search_finds_words_of_titles_and_descriptions()
    {
        var stool = await main.AddProductAsync($"{_word} stool", details: new() { Description = "Made of solid ash." });
        var tray = await main.AddProductAsync($"{_word} ash tray", details: new() { Description = "For ash." });
        await main.AddProductAsync($"{_word} mug", details: new() { Description = "Safe in the dishwasher." });
        await main.AddProductAsync($"{_word} hidden", deletedAt: DateTime.UtcNow, details: new() { Description = "Ash" });

        var page = await main.Http.GetStringAsync($"/?q={_word}+ash");

        Assert.Equal([tray, stool], ListProducts(page));
        Assert.Contains(">2 products<", page, StringComparison.Ordinal);
        Assert.Equal([stool], ListProducts((await main.Http.GetStringAsync($"/?q={_word}+soild")).Split("These products are similar")[1]));
    }

    [Theory]
    [InlineData("", "")]
    [InlineData("Tea", "")]
    [InlineData("", "newest")]
    public async Task In_the_default_order_a_product_comes_before_those_that_mention_it(string category, string sort)
    {
        var details = new ProductDetails { Category = "Tea" };
        var teapot = await main.AddProductAsync($"{_word} teapot", details: details);
        var lid = await main.AddProductAsync("Lid", details: details with { Sku = $"{_word}-teapot" });
        List<int> cups = [];
        while (cups.Count < 25)
            cups.Add(await main.AddProductAsync("Cup", details: details with { Description = $"Goes with the {_word} teapot." }));

        var address = $"/?q={_word}+teapot&category={category}&sort={sort}";
        var pages = await main.Http.GetStringAsync(address) + await main.Http.GetStringAsync(address + "&page=2");

        int[] named = [lid, teapot];
        Assert.Equal(
            sort == "" ? named.OrderDescending().Concat(cups.OrderDescending()) : named.Concat(cups).OrderDescending(),
            ListProducts(pages)
        );
        Assert.Contains(">27 products", pages, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(6, "")]
    [InlineData(30, "")]
    [InlineData(30, "price")]
    public async Task A_plural_finds_the_singular_on_the_first_page_however_many_descriptions_have_it(int count, string sort)
    {
        var candle = await main.AddProductAsync($"{_word} Cedar candle");
        List<int> holders = [];
        while (holders.Count < count)
            holders.Add(await main.AddProductAsync($"{_word} Holder", details: new() { Description = "Fits all our candles." }));

        var first = await main.Http.GetStringAsync($"/?q={_word}+candles&sort={sort}");
        var second = count > 24 ? await main.Http.GetStringAsync($"/?q={_word}+candles&sort={sort}&page=2") : "";

        Assert.Equal([candle], ListProducts(first.Split("These products are similar")[1]));
        Assert.Equal(holders.Append(candle).Order(), ListProducts(first + second).Order());
    }

    [Fact]
    public async Task A_title_comes_before_the_newer_products_of_a_category_with_its_word()
    {
        var details = new ProductDetails { Category = "Necklaces & Bracelets" };
        var necklace = await main.AddProductAsync($"{_word} Gold necklace", details: details, id: 11);
        var bracelet = await main.AddProductAsync($"{_word} Gold bracelet", details: details, id: 12);

        Assert.Equal([necklace, bracelet], ListProducts(await main.Http.GetStringAsync($"/?q={_word}+necklace")));
    }

    private static IEnumerable<int> ListProducts(string page) =>
        Tiles().Matches(page).Select(tile => int.Parse(tile.Groups[1].Value, provider: null));

    [GeneratedRegex("<li id=\"p([0-9]+)\"")]
    private static partial Regex Tiles();
}

using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;

namespace ProductPlatform.Tests.VersionedApis;

/// <summary>Compares the categories of both APIs and of the shop's pages.</summary>
public sealed class CategoryApiTests(VersionedApiFixture apis) : IClassFixture<VersionedApiFixture>
{
    private readonly string _word = Guid.NewGuid().ToString("N");

    [Fact]
    public async Task Only_case_quotation_marks_and_the_composition_of_letters_are_ignored()
    {
        string[][] categories =
        [
            ["Pâtes", "PÂTES", "Pa\u0302tes"],
            ["Pâtés"],
            ["Men's", "Men’s", "MEN‘S"],
            ["Mens"],
            ["L'été d’Émile", "L’été d'Émile"],
            ["„Blau“", "\"Blau\""],
            ["Monos"],
            ["Moños"],
            ["バッグ", "ハ\u3099ック\u3099"],
            ["パック"],
            ["ﾊﾟｯｸ"],
            ["Dầu"],
            ["Dâu"],
            ["Maße", "MAẞE"],
            ["Masse"],
            ["Чай", "ЧАИ\u0306"],
            ["Чаи"],
            ["한", "\u1112\u1161\u11AB"],
            ["Men > Shoes", "men > shoes"],
            ["Women > Shoes"],
            ["it's\\\n@a?"],
        ];
        foreach (var name in categories.SelectMany(spellings => spellings))
            await AddAsync(name, title: name.Replace('\n', ' '));
        await apis.WaitForShopAsync();

        foreach (var spellings in categories)
        {
            foreach (var name in spellings)
                await AssertListsAsync(name, [.. spellings.Select(spelling => spelling.Replace('\n', ' '))]);
        }

        var shop = await apis.Shop.ExpectAsync(200, "GET", "/storefront/v1/shop");
        Assert.Equal(categories.Length, shop["categories"]!.AsArray().Count(name => $"{name}".EndsWith(_word, StringComparison.Ordinal)));
    }

    [Fact]
    public async Task A_name_that_no_category_has_leads_to_the_largest_similar_one()
    {
        await AddAsync("Pâtes", "Penne");
        await AddAsync("Pâtés", "Duck");
        await AddAsync("Pâtés", "Liver");
        await AddAsync("Straße", "Sign");
        await AddAsync("Maître d’hôtel", "Tray");
        await apis.WaitForShopAsync();

        await AssertListsAsync("pates", ["Duck", "Liver"]);
        await AssertListsAsync("STRASSE", ["Sign"]);
        await AssertListsAsync("maitre d'hotel", ["Tray"]);
        await AssertListsAsync("pate", []);
        Assert.Equal($"Pâtés {_word}", (await OpenAsync($"/?category={Escape("pates")}")).QuerySelector("h1")!.TextContent);
    }

    [Fact]
    public async Task The_page_of_a_product_links_its_own_category_and_shows_only_its_products()
    {
        var boot = await AddAsync("Men > Monos", "Boot");
        await AddAsync("men > monos", "Sandal");
        await AddAsync("Men > Moños", "Bow");
        await apis.WaitForShopAsync();

        var page = await OpenAsync($"/products/{boot}");
        var category = await OpenAsync(page.QuerySelector("main a[href*='category=']")!.GetAttribute("href")!);

        Assert.Equal(["Sandal"], GetTitles(page));
        Assert.Equal(["Sandal", "Boot"], GetTitles(category));
        Assert.Equal($"Men > Monos {_word}", category.QuerySelector("h1")!.TextContent);
    }

    private async Task AssertListsAsync(string category, string[] titles)
    {
        Assert.Equal(titles, await apis.Admin.ListTitlesAsync($"/api/v2/products?category={Escape(category)}"));
        Assert.Equal(titles.Reverse(), await apis.Shop.ListTitlesAsync($"/storefront/v1/products?category={Escape(category)}"));
        Assert.Equal(titles.Reverse(), GetTitles(await OpenAsync($"/?category={Escape(category)}")));
    }

    private Task<int> AddAsync(string category, string title) => apis.CreateAsync(new { title, category = $"{category} {_word}" });

    private string Escape(string category) => Uri.EscapeDataString($"{category} {_word}");

    private async Task<IHtmlDocument> OpenAsync(string path) => new HtmlParser().ParseDocument(await apis.Shop.GetStringAsync(path));

    private static List<string> GetTitles(IHtmlDocument page) =>
        [.. page.QuerySelectorAll("li :is(h2, h3) a").Select(title => title.TextContent)];
}

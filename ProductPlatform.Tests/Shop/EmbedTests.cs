using AngleSharp.Html.Parser;

namespace ProductPlatform.Tests.Shop;

public sealed class EmbedTests(MainApiFixture shop) : IClassFixture<MainApiFixture>
{
    [Fact]
    public async Task The_frame_has_1_to_24_products_whose_links_leave_it()
    {
        for (var number = 0; number < 26; number++)
            await shop.AddProductAsync(details: new() { Category = number < 2 ? "Vases" : "Mugs" });
        (string Query, int Count)[] cases =
        [
            ("", 4),
            ("limit=0", 1),
            ("limit=x", 4),
            ("limit=99", 24),
            ("category=vases", 2),
            ("category=x", 0),
        ];

        foreach (var (query, count) in cases)
        {
            var page = await new HtmlParser().ParseDocumentAsync(await shop.Http.GetStringAsync($"/embed?{query}"));
            Assert.Equal((query, count), (query, page.QuerySelectorAll("a[target=_blank][href^='/products/']").Length));
        }
    }

    [Theory]
    [InlineData("/embed", true)]
    [InlineData("/", false)]
    [InlineData("/embed/missing", false)]
    public async Task Only_this_page_can_be_framed_also_when_it_comes_from_the_cache(string path, bool isFrameable)
    {
        for (var request = 0; request < 3; request++)
        {
            using var response = await Answer.SendAsync(shop.Http, "GET", path, null, headers: [("Accept", "text/html")]);
            var headers = response.Headers.ToString();
            var forbids =
                response.Headers.Contains("X-Frame-Options") || headers.Contains("frame-ancestors 'none'", StringComparison.Ordinal);
            Assert.Equal(isFrameable, !forbids);
            Assert.False(response.Headers.Contains("Set-Cookie"));
        }
    }
}

using Admin.Api.Dashboard.Tables;

namespace ProductPlatform.UnitTests.Pages;

public sealed class PageLinksTests
{
    [Theory]
    [InlineData(1, 0, "1")]
    [InlineData(1, 4, "1 2 3 4")]
    [InlineData(4, 9, "1 2 3 4 5 6 … 9")]
    [InlineData(500, 1000, "1 … 498 499 500 501 502 … 1000")]
    [InlineData(1000, 1000, "1 … 998 999 1000")]
    public void The_first_page_the_last_one_and_the_neighbors_get_a_link(int current, int pages, string expected)
    {
        var links = new PageLinks(current, Size: 1, Total: pages, Text: "");

        Assert.Equal(expected, string.Join(' ', links.Shown().Select(page => page is null ? "…" : $"{page}")));
    }
}

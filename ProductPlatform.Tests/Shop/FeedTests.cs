using System.ServiceModel.Syndication;
using System.Xml;
using System.Xml.Linq;
using AngleSharp.Html.Parser;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Fixtures.Typing;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Shop;

/// <summary>Reads the feed with .NET's parser, which the shop doesn't use.</summary>
public sealed class FeedTests(VersionedApiFixture apis) : IClassFixture<VersionedApiFixture>
{
    [Fact]
    public async Task The_feed_has_the_50_newest_visible_products_in_any_script()
    {
        var titles = Words.Any.Joined(" <&> ", 1, 3).Draw(52);
        foreach (var title in titles)
        {
            await apis.CreateAsync(
                new
                {
                    title,
                    description = $"<b>{title}]]>",
                    image = "/pictures/a b.jpg",
                }
            );
        }
        await apis.CreateAsync(new { title = "Hidden", visible = false });
        await apis.WaitForShopAsync();

        var items = await ReadAsync();

        Assert.Equal(titles.TakeLast(50).Reverse(), items.Select(item => item.Title.Text));
        Assert.Distinct(items.Select(item => item.Id));
        foreach (var item in items)
        {
            Assert.Equal($"<b>{item.Title.Text}]]>", (await new HtmlParser().ParseDocumentAsync(item.Summary.Text)).Body!.TextContent);
            Assert.StartsWith($"{apis.Shop.BaseAddress}products/", item.Links.Single().Uri.AbsoluteUri, StringComparison.Ordinal);
            Assert.InRange(item.PublishDate, DateTimeOffset.UtcNow.AddHours(-1), DateTimeOffset.UtcNow);
            var picture = item.ElementExtensions.ReadElementExtensions<XElement>("content", "http://search.yahoo.com/mrss/").Single();
            Assert.Equal($"{apis.Shop.BaseAddress}pictures/a%20b.jpg", picture.Attribute("url")!.Value);
        }
    }

    [Fact]
    public async Task A_changed_product_is_no_new_item_and_an_unchanged_feed_is_not_sent_again()
    {
        var id = await apis.CreateAsync(new { title = "Mug" });
        await apis.WaitForShopAsync();
        var before = (await ReadAsync())[0];
        using var http = apis.MainApp.NewClient();
        using var first = await http.GetAsync("/feed.xml");
        await http.ExpectAsync(304, "GET", "/feed.xml", null, ("If-None-Match", first.Headers.ETag!.ToString()));

        await apis.Admin.ExpectAsync(200, "PATCH", $"/api/v2/products/{id}", """{"title":"Blue\u0008 mug"}""");
        await apis.WaitForShopAsync();

        var after = (await ReadAsync())[0];
        Assert.Equal((before.Id, before.PublishDate, "Blue mug"), (after.Id, after.PublishDate, after.Title.Text));
        Assert.Matches("""<link rel="alternate"[^>]*/feed.xml""", await http.GetStringAsync("/"));
    }

    [Fact]
    public async Task A_draft_is_new_when_it_is_first_shown_except_in_the_API()
    {
        var draft = await apis.CreateAsync(
            new
            {
                title = "Draft",
                category = "Stars",
                visible = false,
            }
        );
        var later = await apis.CreateAsync(new { title = "Later", category = "Stars" });
        await apis.WaitForShopAsync();

        await SetVisibleAsync(draft, true);
        await SetVisibleAsync(later, false);
        await SetVisibleAsync(later, true);

        var items = await ReadAsync();
        Assert.Equal(["Draft", "Later"], items.Take(2).Select(item => item.Title.Text));
        Assert.StartsWith("urn:uuid:", items[0].Id, StringComparison.Ordinal);
        foreach (var path in (string[])["/", "/?sort=newest", "/?category=Stars", "/?q=stars", "/embed"])
            Assert.Matches("(?s)>Draft<.*>Later<", await apis.Shop.GetStringAsync(path));
        Assert.Matches(
            """Later.*"publishedAt":"20[-\dT:.]+Z".*Draft""",
            await apis.Shop.GetStringAsync("/storefront/v1/products?sort=newest")
        );
    }

    [Fact]
    public async Task A_product_of_an_earlier_version_keeps_its_guid_and_is_not_new_when_it_returns()
    {
        var id = await apis.CreateAsync(new { title = "Old" });
        await apis.WaitForShopAsync();
        await using var db = apis.Scenario.OpenMain();
        await db.Database.ExecuteSqlAsync($"UPDATE product SET published_at = NULL, feed_id = NULL");
        await db.InvalidateCachesAsync(CancellationToken.None);

        await SetVisibleAsync(id, false);
        await SetVisibleAsync(id, true);

        var items = await Eventually.GetAsync(ReadAsync, feed => feed[0].Title.Text == "Old");
        Assert.Equal(($"productplatform:product:{id}", default(DateTimeOffset)), (items[0].Id, items[0].PublishDate));
    }

    private async Task SetVisibleAsync(int id, bool isVisible)
    {
        await apis.Admin.ExpectAsync(200, "PATCH", $"/api/v2/products/{id}", isVisible ? """{"visible":true}""" : """{"visible":false}""");
        await apis.WaitForShopAsync();
    }

    private async Task<List<SyndicationItem>> ReadAsync()
    {
        using var http = apis.MainApp.NewClient();
        using var reader = XmlReader.Create(await http.GetStreamAsync("/feed.xml"));
        return [.. SyndicationFeed.Load(reader).Items];
    }
}

using Admin.Data.Products;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Catalogue;
using ProductPlatform.TestEnvironment;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.Tests.Sharing;

public sealed class SendTests(SharingFixture shop) : IClassFixture<SharingFixture>
{
    private const string Send = "/admin/share/send";

    [Fact]
    public async Task A_selection_keeps_its_order_and_names_the_hidden_products_that_it_lacks()
    {
        var chair = await shop.AddAsync("Chair <b> & co", 1250);
        var sold = await shop.AddAsync("Sold table", 777, isSold: true);
        var hidden = await shop.AddAsync("Secret lamp", 55);
        await shop.SetHiddenAsync(hidden, true);

        var address = await SelectAsync(("id", $"{sold}"), ("id", $"{hidden}"), ("id", $"{chair}"));
        var page = await ReadAsync($"{address}&campaign=Studio Noor");

        var link = $"{SharingFixture.Address}/likes?products={sold}-{chair}&utm_source=studio%20noor";
        Assert.Equal(link, Text(page, "#link"));
        Assert.Equal($"Atelier\n\n• Sold table (Verkocht)\n• Chair <b> & co – €\u00a01.250\n\n{link}", Text(page, "#message"));
        Assert.Equal("Secret lamp", Text(page, "#lacking ul"));
        var code = await shop.Viewer.Http.GetByteArrayAsync(page.QuerySelector("a[href*='format=png']")!.GetAttribute("href"));
        Assert.Equal("PNG"u8, code.AsSpan(1, 3));

        var onlyHidden = await ReadAsync(await SelectAsync(("id", $"{hidden}")));
        Assert.Null(onlyHidden.QuerySelector("#link, #message"));
        Assert.Contains("there is no link", Text(onlyHidden, "#lacking"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_selection_beyond_the_limit_says_how_many_products_are_left_out()
    {
        var ids = await shop.Dashboard.QueryAsync(async db =>
        {
            var products = Enumerable
                .Range(0, 305)
                .Select(number => new Product
                {
                    Content = new ProductContent($"Tile {number}", "tile.png") { Details = new() { Category = "Tiles" } },
                    HiddenAt = number >= 203 ? DateTime.UnixEpoch : null,
                    CreatedAt = DateTime.UnixEpoch,
                    UpdatedAt = DateTime.UnixEpoch,
                })
                .ToList();
            db.Products.AddRange(products);
            await db.SaveChangesAsync();
            return products.Where(product => !product.IsHidden).Select(product => product.Id).ToList();
        });

        var page = await ReadAsync(await SelectAsync(("everything", "true"), ("filter", "?category=Tiles")));

        Assert.EndsWith($"={string.Join('-', ids.OrderDescending().Take(200))}", Text(page, "#link"), StringComparison.Ordinal);
        Assert.Matches("(?s)at most 200 products. The last 3 products.*102 products are left out", Text(page, "#lacking"));
        Assert.Matches(@"(?s)shows 200 products\.\s*The message names 50", Text(page, "#message_help"));
        Assert.Contains("… en nog 150", Text(page, "#message"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Arrivals_are_the_products_that_the_shop_first_showed_since_its_midnight()
    {
        var midnight = new DateTime(2200, 2, 28, 23, 0, 0, DateTimeKind.Utc);
        var before = await PublishAsync("Before", midnight.AddSeconds(-1));
        await PublishAsync("Later", midnight.AddHours(5));
        await PublishAsync("First", midnight);
        await shop.SetHiddenAsync(await PublishAsync("Withdrawn", midnight), true);
        await shop.SetHiddenAsync(before, true);
        await shop.SetHiddenAsync(before, false);

        var page = await ReadAsync($"{Send}?since=2200-03-01");

        Assert.Equal($"Nieuw bij Atelier\n\n• Later\n• First\n\n{SharingFixture.Address}/?since=2200-03-01", Text(page, "#message"));
        Assert.Equal("Withdrawn", Text(page, "#lacking ul"));
        Assert.Contains("no new products", Text(await ReadAsync($"{Send}?since=2200-03-02"), "#lacking"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_message_about_arrivals_names_no_sold_piece()
    {
        var day = new DateTime(2100, 6, 1, 12, 0, 0, DateTimeKind.Utc);
        await PublishAsync("Still here", day);
        await PublishAsync("Gone", day, isSold: true);

        var message = Text(await ReadAsync($"{Send}?since=2100-06-01"), "#message");

        Assert.Contains("Still here", message, StringComparison.Ordinal);
        Assert.DoesNotContain("Gone", message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "Choose the first day")]
    [InlineData("?since=0001-01-01", "Choose the first day")]
    [InlineData("?since=2027-02-30", "Choose the first day")]
    [InlineData("?since=2001-01-01&campaign=ann@example.org", "counts no name")]
    [InlineData("?products=x-99999999999-2000000000", "1 selected product no longer exists")]
    public async Task Wrong_input_is_explained_and_makes_no_link(string query, string explanation)
    {
        await shop.AddAsync("Stool");

        var page = await ReadAsync(Send + query);

        Assert.Contains(explanation, Text(page, "main"), StringComparison.Ordinal);
        Assert.Null(page.QuerySelector("#link, #message"));
    }

    [Fact]
    public async Task A_viewer_sends_a_changed_message_from_a_phone()
    {
        var id = await shop.AddAsync("Teak sideboard", 2400);
        await using var chrome = await Chrome.StartAsync(shop.App.ClientOptions.BaseAddress, "/admin/icon.svg");
        await using var tab = await chrome.OpenAsync(TabOptions.Usual with { Width = 390 });
        await tab.AddInitScriptAsync("navigator.share = async data => { window.shared = data.text; }");
        await tab.GoAsync("/admin/products?q=sideboard");
        await tab.Page.FillAsync("[name=username]", shop.Viewer.User!.UserName!);
        await tab.Page.FillAsync("[name=password]", TestPassword.Text);
        await tab.Button("Sign in").ClickAsync();
        await tab.Field("Select Teak sideboard").CheckAsync();
        await tab.Button("Share selected…").ClickAsync();
        await Expect(tab.Page.Locator("#link")).ToHaveTextAsync($"{SharingFixture.Address}/likes?products={id}");
        await tab.AssertFitsAsync();
        await tab.AssertAccessibleAsync();

        await tab.Page.FillAsync("#message", "Ann & Bo\n#1");
        await tab.Button("Send with an app…").ClickAsync();

        Assert.Equal("Ann & Bo\n#1", await tab.Page.EvaluateAsync<string>("window.shared"));
        await Expect(tab.Link("Send by WhatsApp")).ToHaveAttributeAsync("href", "https://wa.me/?text=Ann%20%26%20Bo%0A%231");
        await Expect(tab.Link("Send by email")).ToHaveAttributeAsync("href", "mailto:?subject=Atelier&body=Ann%20%26%20Bo%0D%0A%231");
        tab.AssertNoErrors();

        // The preview would load from the shop, which this test doesn't run.
        await tab.Page.RouteAsync($"{SharingFixture.Address}/**", route => route.FulfillAsync(new() { Body = "" }));
        await tab.GoAsync("/admin/share?campaign=market");
        await Expect(tab.Page.Locator("#snippet")).ToBeHiddenAsync();
        await tab.Page.ClickAsync("#website summary");
        await tab.Page.SelectOptionAsync("select[name=limit]", "6");
        await tab.Button("Update code and preview").ClickAsync();
        await Expect(tab.Page.Locator("#snippet")).ToContainTextAsync("limit=6");
        await Expect(tab.Page.Locator("#snippet")).ToBeVisibleAsync();
        await Expect(tab.Page.Locator("#link")).ToContainTextAsync("utm_source=market");
    }

    private static string? Text(IDocument page, string selector) => page.QuerySelector(selector)?.TextContent.Trim();

    private async Task<int> PublishAsync(string title, DateTime time, bool isSold = false)
    {
        var id = await shop.AddAsync(title, isSold: isSold);
        await using var main = shop.Scenario.OpenMain();
        await main.Products.Where(product => product.Id == id).ExecuteUpdateAsync(row => row.SetProperty(copy => copy.PublishedAt, time));
        return id;
    }

    private async Task<string> SelectAsync(params (string Name, string Value)[] fields)
    {
        using var answer = await shop.Viewer.PostAsync(Send, fields);
        return answer.Headers.Location!.OriginalString;
    }

    private async Task<IDocument> ReadAsync(string path) => await new HtmlParser().ParseDocumentAsync(await shop.Viewer.ReadAsync(path));
}

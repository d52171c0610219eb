using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Tests.Shop;

/// <summary>Tests how visitors ask about products, and where sold-out products stand.</summary>
public sealed class EnquiryTests : IAsyncLifetime
{
    private const string Body = "body={page}";

    private static readonly ProductDisplay SoldOut = new() { SoldOut = true };

    private readonly MainApiFixture _main = new();

    public Task InitializeAsync() => _main.InitializeAsync();

    public Task DisposeAsync() => _main.DisposeAsync();

    [Theory]
    [InlineData(
        "mailto:ann%2Bshop@example.org?subject={title}",
        "mailto:ann%2Bshop@example.org?subject=Mug%20%26%20jug&" + Body,
        "Ask about this",
        "ann+shop@example.org"
    )]
    [InlineData(
        "mailto:kai@ton.example?subject=Nr.#4",
        "mailto:kai@ton.example?subject=Nr.%234&body=Mug%20%26%20jug%3A%20{page}",
        "Ask about this",
        "kai@ton.example"
    )]
    [InlineData(
        "mailto:kai@ton.example?Body=Hallo",
        "mailto:kai@ton.example?subject=Mug%20%26%20jug&body=Hallo%0D%0A{page}",
        "Ask about this",
        "kai@ton.example"
    )]
    [InlineData("tel:+442079460000", "tel:+442079460000", "Ask about this", "+44 20 7946 0000")]
    [InlineData(
        "https://wa.me/32470123456?text=About {title}",
        "https://wa.me/32470123456?text=About%20Mug%20%26%20jug%0A{page}",
        "Ask on WhatsApp",
        "+32 470 12 34 56"
    )]
    [InlineData("https://chat.whatsapp.com/Abc", "https://chat.whatsapp.com/Abc", "Open WhatsApp", null)]
    [InlineData("https://shop.example/", "https://shop.example/", "Buy", null)]
    public async Task A_button_for_a_mail_or_a_call_also_shows_its_address(string defaultLink, string link, string text, string? address)
    {
        await _main.SetIdentityAsync(ShopIdentity.Default with { DefaultLink = defaultLink });

        var page = await ReadAsync($"/products/{await _main.AddProductAsync("Mug & jug", id: 7)}");

        var button = page.QuerySelector(".buy")!;
        Assert.Equal(
            (InsertPage(link), text, address),
            (button.GetAttribute("href"), button.TextContent, page.QuerySelector(".contact bdi")?.TextContent)
        );
    }

    [Theory]
    [InlineData("mailto:own@example.org", "mailto:shop@example.org", null, "mailto:own@example.org?subject=Mug&" + Body)]
    [InlineData("https://shop.example/mug", "mailto:shop@example.org?subject={title}", null, "mailto:shop@example.org?subject=Mug&" + Body)]
    [InlineData(null, "https://wa.me/32470123456", null, "https://wa.me/32470123456?text=Mug%3A%20{page}")]
    [InlineData(null, null, "https://wa.me/32470123456?text=Newsletter", "https://wa.me/32470123456?text=Mug%3A%20{page}")]
    [InlineData(null, "https://shop.example/", "tel:+442079460000", "tel:+442079460000")]
    [InlineData("https://shop.example/mug", null, "https://social.example/", null)]
    public async Task A_sold_out_product_keeps_a_quiet_way_to_ask(string? own, string? defaultLink, string? footerLink, string? expected)
    {
        await _main.SetIdentityAsync(
            ShopIdentity.Default with
            {
                DefaultLink = defaultLink,
                FooterLinks = footerLink is null ? [] : [new("Contact", footerLink)],
            }
        );

        var page = await ReadAsync(
            $"/products/{await _main.AddProductAsync("Mug", details: new() { Link = own }, display: SoldOut, id: 7)}"
        );

        Assert.Null(page.QuerySelector(".buy"));
        Assert.Equal(InsertPage(expected), page.QuerySelector(".ask")?.GetAttribute("href"));
    }

    [Fact]
    public async Task WhatsApp_stands_beside_the_mail_and_a_short_link_comes_with_the_address_to_paste()
    {
        const string chat = "https://wa.me/message/4XK2ABCDE7PQ1";
        await _main.SetIdentityAsync(
            ShopIdentity.Default with
            {
                DefaultLink = "mailto:kai@ton.example",
                FooterLinks = [new("Chat", chat)],
            }
        );
        await _main.AddProductAsync("Mug", display: new() { Reserved = true }, id: 7);

        foreach (var path in (string[])["products/7", "likes?products=7"])
        {
            var page = await ReadAsync(path);

            var links = page.QuerySelectorAll("a[data-enquiry]");
            Assert.StartsWith("mailto:kai@ton.example?", links[0].GetAttribute("href"), StringComparison.Ordinal);
            Assert.Equal((chat, "Ask on WhatsApp"), (links[1].GetAttribute("href"), links[1].TextContent));
            Assert.Equal(
                ["kai@ton.example", _main.Http.BaseAddress + path],
                page.QuerySelectorAll(".contact bdi").Select(text => text.TextContent)
            );
        }
    }

    [Theory]
    [InlineData("mailto:kai@ton.example?body=Hello:", "Hello:")]
    [InlineData("https://wa.me/32470123456?text=Hello:", "Hello:")]
    [InlineData("https://wa.me/32470123456?text=About {title}", null)]
    public async Task The_receiver_of_a_selection_asks_about_and_prints_what_is_still_shown(string defaultLink, string? greeting)
    {
        await _main.SetIdentityAsync(ShopIdentity.Default with { DefaultLink = defaultLink });
        await _main.AddProductAsync("Mug", details: new() { Price = 5 }, id: 1);
        await _main.AddProductAsync("Hidden", deletedAt: DateTime.UtcNow, id: 2);
        await _main.AddProductAsync("Jug", id: 3);
        await _main.AddProductAsync("Not selected", id: 4);

        var page = await ReadAsync("/likes?products=1-2-3.");
        var printed = await ReadAsync(page.QuerySelector(".print")!.GetAttribute("href")!);

        var message = Uri.UnescapeDataString(page.QuerySelector("a[data-enquiry]")!.GetAttribute("href")!.Split('=')[^1]);
        string?[] lines = [greeting, $"Mug: {_main.Http.BaseAddress}products/1", $"Jug: {_main.Http.BaseAddress}products/3"];
        Assert.Equal(lines.OfType<string>(), message.Split(["\r\n", "\n"], StringSplitOptions.None));
        Assert.Equal("Selected for you", page.QuerySelector("h1")!.TextContent);
        Assert.All([page, printed], list =>
        {
            Assert.Equal(["Mug", "Jug"], list.QuerySelectorAll(".products h2").Select(title => title.TextContent));
            Assert.Equal("1 product of this list is no longer shown.", list.QuerySelector(".notice")?.TextContent);
        });
        Assert.Equal("Nothing found", (await ReadAsync("/likes?products=")).QuerySelector(".empty h2")!.TextContent);
    }

    [Fact]
    public async Task Sold_out_products_come_last_in_the_default_order_of_the_pages_but_not_in_the_API()
    {
        var first = await _main.AddProductAsync("Mug a", id: 1);
        await _main.AddProductAsync("Mug b", display: SoldOut with { Featured = 1 }, id: 2);
        await _main.AddProductAsync("Mug c", id: 3);
        await _main.AddProductAsync("Mug d", display: SoldOut, id: 4);

        Assert.Equal("c a b d", await ListAsync("/"));
        Assert.Equal("c a b d", await ListAsync("/?q=mug"));
        Assert.Equal("d c b a", await ListAsync("/?sort=newest"));
        Assert.Equal("c d b", await ListAsync($"/products/{first}"));
        Assert.Equal(["Mug b", "Mug d", "Mug c", "Mug a"], await _main.Http.ListTitlesAsync("/storefront/v1/products?sort=featured"));

        async Task<string> ListAsync(string path) =>
            string.Join(' ', (await ReadAsync(path)).QuerySelectorAll(".products :is(h2, h3)").Select(title => title.TextContent[^1]));
    }

    [Fact]
    public async Task The_note_on_prices_is_text_and_appears_once_on_each_page_with_prices()
    {
        const string note = "incl. <b>VAT</b>";
        await _main.SetIdentityAsync(ShopIdentity.Default with { PriceNote = note });
        var unpriced = await _main.AddProductAsync("Without a price");
        await _main.AddProductAsync("Jug", details: new() { Price = 30 });
        var priced = await _main.AddProductAsync("Mug", details: new() { Price = 12 });

        foreach (var path in (string[])["/", "/price-list", $"/likes?products={priced}", $"/products/{priced}", $"/products/{unpriced}"])
            Assert.Equal(note, Assert.Single((await ReadAsync(path)).QuerySelectorAll(".price-note bdi")).TextContent);
        Assert.Empty((await ReadAsync("/?q=without")).QuerySelectorAll(".price-note"));
        Assert.Equal(note, (string?)(await _main.Http.ExpectAsync(200, "GET", "/storefront/v1/shop"))["priceNote"]);
    }

    [Theory]
    [InlineData(2, false)]
    [InlineData(20, true)]
    public async Task The_mail_about_my_likes_names_the_products_or_ends_with_the_whole_list(int count, bool isShortened)
    {
        await _main.SetIdentityAsync(
            ShopIdentity.Default with
            {
                DefaultLink = "tel:+442079460000",
                FooterLinks = [new("Mail", "mailto:shop@example.org")],
            }
        );
        using var visitor = new HttpClient { BaseAddress = _main.Http.BaseAddress };
        List<string> lines = [];
        for (var number = 0; number < count; number++)
        {
            var title = $"Größe {number} & a title of some length, with more words";
            var id = await _main.AddProductAsync(title);
            (await visitor.PostAsync($"/products/{id}/like", null)).EnsureSuccessStatusCode().Dispose();
            lines.Insert(0, $"{title}: {visitor.BaseAddress}products/{id}");
        }

        var page = await new HtmlParser().ParseDocumentAsync(await visitor.GetStringAsync("/likes"));

        var link = page.QuerySelector(".list-enquiry a")!.GetAttribute("href")!;
        var body = Uri.UnescapeDataString(link.Split("&body=")[1]).Split("\r\n");
        Assert.StartsWith("mailto:shop@example.org?subject=My%20likes&body=", link, StringComparison.Ordinal);
        Assert.InRange(link.Length, 1, 2000);
        Assert.Equal(
            isShortened ? [.. lines.Take(body.Length - 2), "…", page.QuerySelector("a.share")!.GetAttribute("href")!] : lines,
            body
        );
    }

    [Fact]
    public async Task A_heart_beneath_another_product_leads_back_to_that_page_without_scripts()
    {
        var (mug, jug) = (await _main.AddProductAsync("Mug"), await _main.AddProductAsync("Jug"));
        using var visitor = new HttpClient { BaseAddress = _main.Http.BaseAddress, DefaultRequestHeaders = { { "Accept", "text/html" } } };
        var form = (await ReadAsync($"/products/{mug}")).QuerySelector(".products .like")!;
        using var fields = new FormUrlEncodedContent(
            form.QuerySelectorAll("input").ToDictionary(input => input.GetAttribute("name")!, input => input.GetAttribute("value")!)
        );

        using var answer = await visitor.PostAsync(form.GetAttribute("action"), fields);

        var page = await new HtmlParser().ParseDocumentAsync(await answer.Content.ReadAsStringAsync());
        Assert.Equal("Mug", page.QuerySelector("h1")!.TextContent);
        Assert.Equal($"p{jug}", Assert.Single(page.QuerySelectorAll("[aria-pressed=true]")).Closest("li")!.Id);
    }

    private async Task<IDocument> ReadAsync(string path) =>
        await new HtmlParser().ParseDocumentAsync(await _main.Http.GetStringAsync(path));

    private string? InsertPage(string? link) =>
        link?.Replace("{page}", Uri.EscapeDataString($"{_main.Http.BaseAddress}products/7"), StringComparison.Ordinal);
}

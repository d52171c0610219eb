using System.Net;
using System.Text.Json;
using Main.Data.Shop;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.Database.Transactions;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Publishing;
using RabbitMQ.Client;

namespace ProductPlatform.Tests.Shop;

/// <summary>Tests what Main does with the events of pages and renames. It has its own database, because there is only one shop.</summary>
public sealed class TextPageTests(MainApiFixture main) : IClassFixture<MainApiFixture>
{
    private static readonly CategoryRename[] Renames = [new("Mugs", "Cups"), new("Dishes", "Plates"), new("Saucers", "Plates")];

    [Fact]
    public async Task A_page_is_in_the_footer_the_sitemap_and_the_API()
    {
        await ApplyAsync(Page(1, 1, new("legal", "Legal <notice>", "# Owner\n<b>Ada</b>")));

        var html = await ReadAsync("/pages/legal", "<h2>Owner</h2>");
        Assert.Contains("&lt;b&gt;Ada", html, StringComparison.Ordinal);
        Assert.Contains("href=\"/pages/legal\" dir=\"auto\">Legal &lt;notice&gt;</a>", html, StringComparison.Ordinal);
        await ReadAsync("/sitemap-pages.xml", "/pages/legal</loc>");
        await ReadAsync("/storefront/v1/pages", "\"slug\":\"legal\"");
        var page = await main.Http.GetFromJsonAsync<JsonElement>("/storefront/v1/pages/legal");
        Assert.Equal("# Owner\n<b>Ada</b>", page.GetProperty("text").GetString());
    }

    [Fact]
    public async Task Late_events_neither_restore_a_page_nor_take_back_its_slug()
    {
        await ApplyAsync(Page(2, 3, null));
        await ApplyAsync(Page(2, 2, new("gone", "Gone", "Text")));
        await ApplyAsync(Page(4, 9, new("about", "About", "Newer")));
        await ApplyAsync(Page(3, 7, new("about", "About", "Older")));

        await ReadAsync("/pages/about", "Newer");
        foreach (var path in (string[])["/pages/gone", "/storefront/v1/pages/gone"])
        {
            using var answer = await main.Http.GetAsync(path);
            Assert.Equal(HttpStatusCode.NotFound, answer.StatusCode);
        }
    }

    [Fact]
    public async Task The_old_address_of_a_category_leads_to_the_new_one_until_its_name_is_used_again()
    {
        await main.AddProductAsync("Blue beaker", details: new() { Category = "Cups" });
        await ApplyAsync(
            OutgoingEvents.CategoriesRenamed(
                new()
                {
                    Version = 1,
                    RenamesVersion = 2,
                    Renames = Renames,
                },
                DateTime.UtcNow
            )
        );
        await ApplyAsync(OutgoingEvents.CategoriesRenamed(new() { Version = 1, RenamesVersion = 1 }, DateTime.UtcNow));

        await ReadAsync("/storefront/v1/products?category=mugs", "Blue beaker");
        using var answer = await main.Http.GetAsync("/?category=Mugs&sort=price");
        Assert.EndsWith(
            "/?category=Cups&sort=price",
            $"{answer.Headers.Location ?? answer.RequestMessage!.RequestUri}",
            StringComparison.Ordinal
        );

        await main.AddProductAsync("Red tankard", details: new() { Category = "Mugs" });
        Assert.DoesNotContain(
            "Blue beaker",
            await ReadAsync("/storefront/v1/products?category=mugs", "Red tankard"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task After_an_undone_rename_all_names_lead_to_the_one_with_products()
    {
        await main.AddProductAsync("Green saucer", details: new() { Category = "Saucers" });
        var shop = new StoredShop
        {
            Version = 1,
            RenamesVersion = 2,
            Renames = Renames,
        };
        await ApplyAsync(OutgoingEvents.CategoriesRenamed(shop, DateTime.UtcNow));

        foreach (var name in (string[])["Dishes", "Plates", "Saucers"])
            await ReadAsync($"/storefront/v1/products?category={name}", "Green saucer");
    }

    [Fact]
    public async Task The_former_addresses_of_a_page_lead_to_it_until_it_is_deleted()
    {
        var page = new StoredPage { Id = 5 };
        foreach (var slug in (string[])["kbsvilkar", "vilkar", "kobsvilkar"])
            page.Change(new(slug, "Terms", "Pay first"));
        page.Version = 20;
        await ApplyAsync(OutgoingEvents.PageChanged(page, DateTime.UtcNow));

        await ReadAsync("/storefront/v1/pages/vilkar", "\"slug\":\"kobsvilkar\"");
        using var moved = await main.Http.GetAsync("/pages/kbsvilkar");
        Assert.EndsWith("/pages/kobsvilkar", $"{moved.Headers.Location ?? moved.RequestMessage!.RequestUri}", StringComparison.Ordinal);

        page.Change(null);
        page.Change(new("shipping", "Shipping", "By post"));
        page.Version = 22;
        await ApplyAsync(OutgoingEvents.PageChanged(page, DateTime.UtcNow));
        await ReadAsync("/pages/shipping", "By post");
        await ReadAsync("/storefront/v1/pages/vilkar", "no page with this slug");
    }

    [Fact]
    public async Task An_identity_from_an_earlier_version_keeps_the_newer_members()
    {
        await ApplyAsync(OutgoingEvents.ShopChanged(new("Oak", "EUR") { HidesName = true, DefaultLink = "tel:1" }, 2, DateTime.UtcNow));

        await ApplyAsync("""{"name":"Ash","currency":"EUR"}"""u8.ToArray(), 3);

        var shop = (await main.WithDatabaseAsync(db => StoredShop.ReadAsync(db, default))).Identity;
        Assert.Equal(("Ash", true, "tel:1"), (shop.Name, shop.HidesName, shop.DefaultLink));
    }

    [Fact]
    public async Task A_page_in_a_stored_event_of_the_shop_is_applied()
    {
        var page = JsonElement.Parse(Page(6, 30, new("returns", "Returns", "Within two weeks")).Body);

        await ApplyAsync(
            JsonSerializer.SerializeToUtf8Bytes(
                new
                {
                    name = "Oak",
                    currency = "EUR",
                    page,
                }
            ),
            1
        );

        await ReadAsync("/pages/returns", "Within two weeks");
    }

    private static OutboxMessage Page(int id, long version, TextPage? content) =>
        OutgoingEvents.PageChanged(
            new StoredPage
            {
                Id = id,
                Version = version,
                Content = content,
            },
            DateTime.UtcNow
        );

    private Task ApplyAsync(OutboxMessage message) => ApplyAsync(message.Body, message.Version, message.Type);

    private Task<int> ApplyAsync(byte[] body, long? version, string type = EventNames.ShopChanged)
    {
        var properties = new BasicProperties { Headers = new Dictionary<string, object?> { ["x-version"] = version } };
        var message = new IncomingMessage(properties, body);
        return main.WithDatabaseAsync(db =>
            db.InTransactionAsync(
                async token =>
                {
                    if (PageMessage.Read(type, message) is { } page)
                        await new PageProjector().HandleAsync(db, [page], token);
                    else
                        await new ShopProjector().HandleAsync(db, [ShopChanged.Read(type, message)!], token);
                    return await db.SaveChangesAsync(token);
                },
                default
            )
        );
    }

    /// <summary>Waits for a text, because answers are cached for a second.</summary>
    private Task<string> ReadAsync(string path, string expected) =>
        TestEnvironment.Eventually.GetAsync(
            async () =>
            {
                using var answer = await main.Http.GetAsync(path);
                return await answer.Content.ReadAsStringAsync();
            },
            text => text.Contains(expected, StringComparison.Ordinal)
        );
}

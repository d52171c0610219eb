using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Publishing;
using RabbitMQ.Client;

namespace ProductPlatform.UnitTests.Wire;

public sealed class ShopEventTests
{
    private static readonly StoredShop Largest = new()
    {
        Version = 1,
        Identity = new(Wide(60), "EUR")
        {
            Tagline = Wide(160),
            LinkText = Wide(40),
            DefaultLink = "tel:" + Wide(496),
            FooterLinks = [.. Enumerable.Repeat(new FooterLink(Wide(40), "tel:" + Wide(496)), 5)],
            Logo = new(new string('a', 32), 20, 10),
            Accent = "#9a3412",
            HidesName = true,
            TileShape = "portrait",
            CountsVisits = true,
            PriceNote = Wide(ShopIdentity.MaxPriceNoteLength),
            Language = "de",
            Country = "AT",
            Announcement = Wide(ShopIdentity.MaxAnnouncementLength),
            OpeningPicture = new(new string('b', 32), 1600, 1200),
            OpeningText = Wide(ShopIdentity.MaxOpeningTextLength),
            CategoryOrder = [.. Enumerable.Repeat(Wide(100), ShopIdentity.MaxOrderedCategories)],
            Attributes =
            [
                .. Enumerable.Repeat(
                    new AttributeSetting(string.Concat(Enumerable.Repeat("🫖", 40)), IsFilter: false),
                    AttributeSettings.MaxCount
                ),
            ],
            PageOrder = [.. Enumerable.Range(1, TextPage.MaxCount)],
            WholePhotos = true,
            SinglePieces = true,
            TimeZone = Wide(64),
            AlwaysLight = true,
            SerifHeadings = true,
        },
        RenamesVersion = 1,
        Renames = [.. Enumerable.Repeat(new CategoryRename(Wide(100), Wide(100)), CategoryRename.MaxCount)],
    };

    [Fact]
    public void The_largest_settings_arrive_whole()
    {
        var change = Read(OutgoingEvents.ShopChanged(Largest.Identity, 1, DateTime.UnixEpoch));

        Assert.Equal($"{ToJson(Largest.Identity)}", $"{ToJson(ShopIdentity.Default.With(change.Members))}");
    }

    [Fact]
    public void Each_setting_is_stored_and_keeps_its_value_in_an_event_that_lacks_it()
    {
        foreach (var (name, stored) in ToJson(Largest.Identity).ExceptBy(["name", "currency"], member => member.Key))
        {
            var body = ToJson(ShopIdentity.Default);
            Assert.False(JsonNode.DeepEquals(stored, body[name]), $"Give '{name}' its largest value in this test.");
            body.Remove(name);

            var changed = Largest.Identity.With(Read(JsonSerializer.SerializeToUtf8Bytes(body)).Members);

            body[name] = stored!.DeepClone();
            Assert.True(JsonNode.DeepEquals(body, ToJson(changed)), name);
        }
    }

    [Fact]
    public void The_largest_accepted_page_arrives_whole()
    {
        var random = new Random(1);
        var noise = new string(random.GetItems("abcdefghijklmnopqrstuvwxyzäöüß \n".AsSpan(), TextPage.MaxTextLength));
        Assert.False(PageMessage.Fits(noise));
        var text = Enumerable.Range(1, 100).Select(part => noise[..(part * 1000)]).TakeWhile(PageMessage.Fits).Last();
        var page = new StoredPage
        {
            Id = 5,
            Version = 2,
            Content = new("privacy", Wide(60), text),
            FormerSlugs = [.. Enumerable.Repeat(new string('a', TextPage.MaxSlugLength), TextPage.MaxFormerSlugs)],
        };

        var sent = OutgoingEvents.PageChanged(page, DateTime.UnixEpoch);

        var received = new IncomingMessage(new BasicProperties { Type = sent.Type }, sent.Body).Read<PageMessage>("main.pages");
        Assert.Equal(page.Content, received.ReadContent());
    }

    [Fact]
    public void The_largest_list_of_renames_arrives_whole() =>
        Assert.Equal(Largest.Renames, Read(OutgoingEvents.CategoriesRenamed(Largest, DateTime.UnixEpoch)).Renames!.Names);

    [Theory]
    [InlineData("""{"id":21,"version":1}""")]
    [InlineData("""{"id":1,"version":0}""")]
    [InlineData("""{"id":1,"version":1,"slug":"a","title":"A"}""")]
    [InlineData("""{"id":1,"version":1,"slug":"a","title":"A","brotli":"AAAA"}""")]
    [InlineData("""{"id":1,"version":1,"formerSlugs":["a b"]}""")]
    public void An_invalid_page_is_refused(string page) =>
        Assert.Throws<InvalidMessageException>(() => Read(Encoding.UTF8.GetBytes($$"""{"name":"a","currency":"EUR","page":{{page}}}""")));

    [Fact]
    public void Renames_collapse_and_a_name_that_returns_has_none()
    {
        var renames = new CategoryRename("b", "C").AddTo([new("A", "B")]);

        Assert.Equal([new("A", "C"), new("b", "C")], renames);
        Assert.Equal([new("b", "a"), new("C", "a")], new CategoryRename("C", "a").AddTo(renames));
    }

    [Fact]
    public void The_oldest_rename_is_forgotten()
    {
        var full = Enumerable.Range(0, CategoryRename.MaxCount).Select(number => new CategoryRename($"{number}", "New")).ToList();

        Assert.Equal([.. full.Skip(1), new("A", "B")], new CategoryRename("A", "B").AddTo(full));
    }

    [Theory]
    [InlineData(null, "A/1", false, "https://example.org/A%2F1?t=Mug%20%26%20%7Bsku%7D")]
    [InlineData(null, null, false, null)]
    [InlineData("tel:1", null, false, "tel:1")]
    [InlineData("tel:1", "A", true, null)]
    public void The_default_link_applies_to_available_products_without_a_link(string? own, string? sku, bool soldOut, string? expected)
    {
        var shop = ShopIdentity.Default with { DefaultLink = "https://example.org/{sku}?t={title}" };
        var product = new ProductContent("Mug & {sku}", "i")
        {
            Details = new() { Link = own, Sku = sku },
            Display = new() { SoldOut = soldOut },
        };

        Assert.Equal(expected, shop.GetLink(product));
    }

    private static JsonObject ToJson(ShopIdentity shop) => JsonSerializer.SerializeToNode(shop, JsonSerializerOptions.Web)!.AsObject();

    private static string Wide(int length) => new('\u2028', length);

    private static ShopChanged Read(OutboxMessage message) => Read(message.Body);

    private static ShopChanged Read(byte[] body) =>
        new IncomingMessage(
            new BasicProperties
            {
                Type = "shop_changed",
                Headers = new Dictionary<string, object?> { ["x-version"] = 1L },
            },
            body
        ).Read<ShopChanged>("main.shop");
}

using System.Text;
using System.Text.Json;
using ProductPlatform.Catalogue;
using ProductPlatform.Messaging.Connection;
using ProductPlatform.Messaging.Publishing;

namespace ProductPlatform.UnitTests.Wire;

/// <summary>
/// Tests that messages match their golden files byte for byte. A change of a golden file is a change of the contract with other processes.
/// </summary>
public sealed class WireTests
{
    private static readonly DateTime Occurred = new(2026, 1, 2, 3, 4, 5, DateTimeKind.Utc);
    private static readonly JsonSerializerOptions Indented = new()
    {
        WriteIndented = true,
        NewLine = "\n",
        Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static TheoryData<string> Events =>
        [
            "product_created",
            "product_updated",
            "product_deleted",
            "product_liked",
            "product_unliked",
            "shop_changed",
            "page_changed",
            "visits_counted",
            "arrivals_counted",
        ];

    [Theory]
    [MemberData(nameof(Events))]
    public async Task A_message_matches_its_golden_file(string name) =>
        Assert.Equal(await GoldenAsync(name), Render(Message(name), new MessagingOptions()));

    [Fact]
    public async Task With_LegacyContentType_the_content_type_is_the_name_of_the_event() =>
        Assert.Equal(
            (await GoldenAsync("product_liked")).Replace("application/json", "product_liked", StringComparison.Ordinal),
            Render(Message("product_liked"), new MessagingOptions { LegacyContentType = true })
        );

    [Fact]
    public void Details_follow_the_members_of_the_Python_services()
    {
        var details = new ProductDetails
        {
            Description = "Holds one litre.",
            Price = 44.90m,
            Sku = "T-1",
            Category = "Kitchen",
        };
        var product = new ProductState(1, new("Teapot", "/a") { Details = details }, 3, MemberSet.First);

        var body = Encoding.UTF8.GetString(OutgoingEvents.ProductUpdated(product, 2, Occurred).Body);

        // The end isn't compared, because later versions can add fields.
        const string Expected = """
            {"id":1,"title":"Teapot","image":"/a","likes":3,"details":{"description":"Holds one litre.","price":"44.90","link":null,"sku":"T-1","category":"Kitchen"
            """;
        Assert.StartsWith(Expected, body, StringComparison.Ordinal);
    }

    private static OutboxMessage Message(string name)
    {
        var product = new ProductState(1, new("Größe <M> 😀", "/a?b=1&c=2"), 3);
        return name switch
        {
            "product_created" => OutgoingEvents.ProductCreated(product, 1, Occurred),
            "product_updated" => OutgoingEvents.ProductUpdated(product, 2, Occurred),
            "product_deleted" => OutgoingEvents.ProductDeleted(1, 3, Occurred),
            "product_unliked" => OutgoingEvents.ProductUnliked(1, Guid.Parse("019b7ca9-8c88-7000-8000-000000000001"), Occurred),
            "shop_changed" => OutgoingEvents.ShopChanged(
                new("Größe & Co", "EUR")
                {
                    Tagline = "Mugs",
                    Logo = new("0123456789abcdef0123456789abcdef", 200, 100),
                    Accent = "#9a3412",
                    FooterLinks = [new("Contact", "mailto:shop@example.org")],
                },
                3,
                Occurred
            ),
            "page_changed" => OutgoingEvents.PageChanged(new() { Id = 20, Version = 4 }, Occurred),
            "visits_counted" => OutgoingEvents.VisitsCounted(new(new(2026, 1, 2), [new(1, 3, 1)], [new("größe", false, 2)]), Occurred),
            "arrivals_counted" => OutgoingEvents.ArrivalsCounted(new(new(2026, 1, 2), [new("example.org", 2), new("", 1)]), Occurred),
            _ => OutgoingEvents.ProductLiked(1, 42, Occurred),
        };
    }

    private static string Render(OutboxMessage message, MessagingOptions options)
    {
        var properties = OutboxPublisher.CreateProperties(message, "app", null, options);
        Assert.Equal(message.MessageId.ToString(), properties.MessageId);
        return JsonSerializer.Serialize(
                new
                {
                    exchange = message.Exchange,
                    routing_key = message.Type,
                    type = properties.Type,
                    content_type = properties.ContentType,
                    delivery_mode = (int)properties.DeliveryMode,
                    timestamp = properties.Timestamp.UnixTime,
                    app_id = properties.AppId,
                    headers = properties.Headers,
                    body = Encoding.UTF8.GetString(message.Body),
                },
                Indented
            ) + "\n";
    }

    private static Task<string> GoldenAsync(string name) =>
        File.ReadAllTextAsync(Path.Combine(AppContext.BaseDirectory, "Wire", $"{name}.json"));
}

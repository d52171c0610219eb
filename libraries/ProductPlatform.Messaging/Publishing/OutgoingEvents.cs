using System.Diagnostics;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.Messaging.Contracts.PythonPair;

namespace ProductPlatform.Messaging.Publishing;

/// <summary>The product state that an event contains.</summary>
/// <param name="Members">The members of <c>details</c>. Without any, the event has the shape of the Python services.</param>
public sealed record ProductState(int Id, ProductContent Content, ulong Likes, MemberSet Members = default);

/// <summary>Creates the outbox rows of the platform's events. Add the row in the transaction of the change.</summary>
public static class OutgoingEvents
{
    // The bodies are not embedded in HTML, so HTML characters need no escaping.
    private static readonly JsonSerializerOptions Json = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    // An escaped emoji has 12 bytes. With the encoder above, a long description would exceed the size that consumers accept.
    private static readonly JsonSerializerOptions DetailedJson = new(JsonSerializerDefaults.Web)
    {
        Converters = { new PlainTextConverter() },
    };

    /// <summary>Creates an event of a team's service. Consumers read it with <see cref="IncomingMessage.ReadJson"/>.</summary>
    /// <param name="exchange">One of those that the service has passed to <c>AddPublishing</c>.</param>
    /// <param name="body">An object, which is written as JSON with names in camel case.</param>
    /// <param name="version">Sent as <c>x-version</c>, so that consumers can skip an event that a newer one has overtaken.</param>
    /// <exception cref="ArgumentException">The body is larger than consumers accept.</exception>
    public static OutboxMessage Create<TBody>(string exchange, string name, TBody body, DateTime occurredAt, long? version = null)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(body, DetailedJson);
        return json.Length <= IncomingMessage.MaxBodyBytes
            ? new OutboxMessage(exchange, name, json, occurredAt) { Version = version }
            : throw new ArgumentException(IncomingMessage.GetTooLargeReason(json.Length), nameof(body));
    }

    public static OutboxMessage ProductCreated(ProductState product, long version, DateTime occurredAt) =>
        CreateProductEvent(EventNames.ProductCreated, product, version, occurredAt);

    public static OutboxMessage ProductUpdated(ProductState product, long version, DateTime occurredAt) =>
        CreateProductEvent(EventNames.ProductUpdated, product, version, occurredAt);

    /// <summary>
    /// Creates the event for a deleted product. <paramref name="version"/> must be higher than all earlier versions of the product.
    /// </summary>
    public static OutboxMessage ProductDeleted(int productId, long version, DateTime occurredAt) =>
        new(Topology.ProductExchange, EventNames.ProductDeleted, JsonSerializer.SerializeToUtf8Bytes(productId, Json), occurredAt)
        {
            Version = version,
        };

    /// <param name="userId">Null for the like of a visitor.</param>
    public static OutboxMessage ProductLiked(int productId, int? userId, DateTime occurredAt) =>
        new(Topology.LikeExchange, EventNames.ProductLiked, JsonSerializer.SerializeToUtf8Bytes(productId, Json), occurredAt)
        {
            UserId = userId,
        };

    /// <summary>Creates the event for a removed like. All data is in the body, so the relay of any version can publish it.</summary>
    /// <param name="like">The message ID of the like.</param>
    /// <param name="trace">The activity of the request, which the consumer continues.</param>
    public static OutboxMessage ProductUnliked(int productId, Guid like, DateTime occurredAt, Activity? trace = null) =>
        new OutboxMessage(
            Topology.UnlikeExchange,
            EventNames.ProductUnliked,
            JsonSerializer.SerializeToUtf8Bytes(new { id = productId, like }, Json),
            occurredAt
        ).WithTrace(trace);

    /// <param name="visits">A result of <see cref="Contracts.VisitsCounted.Split"/>.</param>
    public static OutboxMessage VisitsCounted(VisitsCounted visits, DateTime occurredAt) =>
        new(Topology.VisitExchange, EventNames.VisitsCounted, JsonSerializer.SerializeToUtf8Bytes(visits, DetailedJson), occurredAt);

    /// <param name="arrivals">A result of <see cref="Contracts.ArrivalsCounted.Split"/>.</param>
    public static OutboxMessage ArrivalsCounted(ArrivalsCounted arrivals, DateTime occurredAt) =>
        new(Topology.ArrivalExchange, EventNames.ArrivalsCounted, JsonSerializer.SerializeToUtf8Bytes(arrivals, DetailedJson), occurredAt);

    public static OutboxMessage ShopChanged(ShopIdentity identity, long version, DateTime occurredAt) =>
        new(Topology.ShopExchange, EventNames.ShopChanged, JsonSerializer.SerializeToUtf8Bytes(identity, DetailedJson), occurredAt)
        {
            Version = version,
        };

    public static OutboxMessage PageChanged(StoredPage page, DateTime occurredAt) =>
        new(
            Topology.PageExchange,
            EventNames.PageChanged,
            JsonSerializer.SerializeToUtf8Bytes(PageMessage.From(page), DetailedJson),
            occurredAt
        );

    public static OutboxMessage CategoriesRenamed(StoredShop shop, DateTime occurredAt) =>
        CreateShopEvent(shop, "renamedCategories", new RenamesMessage(shop.RenamesVersion, shop.Renames), occurredAt);

    public static OutboxMessage SampleLikesChanged(StoredShop shop, IReadOnlyList<SampleLikeCount> likes, DateTime occurredAt) =>
        CreateShopEvent(shop, "sampleLikes", likes, occurredAt);

    /// <summary>Repeats the basic members, and adds one. The other settings would leave no room for it.</summary>
    private static OutboxMessage CreateShopEvent(StoredShop shop, string member, object value, DateTime occurredAt)
    {
        OrderedDictionary<string, object> members = [];
        var identity = JsonSerializer.SerializeToElement(shop.Identity, DetailedJson);
        foreach (var known in identity.EnumerateObject().Where(known => ShopMembers.IsBasic(known.Name)))
            members[known.Name] = known.Value;

        members[member] = value;
        return new(Topology.ShopExchange, EventNames.ShopChanged, JsonSerializer.SerializeToUtf8Bytes(members, DetailedJson), occurredAt)
        {
            Version = shop.Version,
        };
    }

    private static OutboxMessage CreateProductEvent(string type, ProductState product, long version, DateTime occurredAt)
    {
        var message = new ProductMessage(product.Id, product.Content.Title, product.Content.Image, product.Likes);
        var body = product.Members.IsEmpty
            ? JsonSerializer.SerializeToUtf8Bytes(message, Json)
            : JsonSerializer.SerializeToUtf8Bytes(new DetailedMessage(message, CreateDetails(product)), DetailedJson);
        return new(Topology.ProductExchange, type, body, occurredAt) { Version = version };
    }

    private static OrderedDictionary<string, object?> CreateDetails(ProductState product)
    {
        var details = product.Members.Format(product.Content);
        // An earlier worker refuses a mailto or tel link, and ignores an unknown member.
        if (ProductDetails.IsContactLink(product.Content.Details.Link))
        {
            details["contactLink"] = details["link"];
            details["link"] = null;
        }

        return details;
    }

    private sealed record DetailedMessage : ProductMessage
    {
        internal DetailedMessage(ProductMessage message, IReadOnlyDictionary<string, object?> details)
            : base(message) => Details = details;

        [JsonPropertyOrder(1)]
        public IReadOnlyDictionary<string, object?> Details { get; }
    }
}

using System.Text.Json;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Messaging.Contracts;

/// <summary>The state of a product at a version. The events "created" and "updated" have the same content.</summary>
/// <param name="Content">The content, or null if the product was deleted.</param>
/// <param name="Version">Increases with every change of the product. Null if the producer sends none;
/// the event is then newer than the stored product.</param>
public sealed record ProductEvent(int ProductId, ProductContent? Content, long? Version) : IIncomingEvent<ProductEvent>
{
    internal const string OwnProducer = "Admin.Api";

    /// <summary>Events without a version must be applied in order of arrival.</summary>
    public static bool NeedsSingleConsumer => true;

    /// <summary>Without a version, only the order of arrival determines which event is newer.</summary>
    public bool IsOrdered => Version is null;

    /// <summary>The optional fields that the message contains.</summary>
    public MemberSet Members { get; init; }

    /// <summary>Whether Admin has sent the event, and not another producer.</summary>
    public bool IsFromAdmin { get; init; }

    /// <summary>Returns the content after this event. Whatever the event doesn't contain stays as it is.</summary>
    public ProductContent ApplyTo(ProductContent stored) =>
        Content is null ? stored : Members.Copy(Content, stored with { Title = Content.Title, Image = Content.Image });

    public static string Exchange => Topology.ProductExchange;

    public static ProductEvent? Read(string? name, IncomingMessage message) =>
        name switch
        {
            EventNames.ProductCreated or EventNames.ProductUpdated => ReadSaved(message),
            EventNames.ProductDeleted => new ProductEvent(message.ReadId(), null, message.ReadVersion()) { IsFromAdmin = IsOwn(message) },
            _ => null,
        };

    private static ProductEvent ReadSaved(IncomingMessage message)
    {
        // Unknown properties are ignored.
        var body = message.ReadObject();
        var id = IncomingMessage.ReadId(body);
        var (members, values) = DetailsReader.Read(body);
        var content = values with
        {
            Title = ReadText(body, "title", ProductMembers.Title),
            Image = ReadText(body, "image", ProductMembers.Image),
        };
        return new ProductEvent(id, content, message.ReadVersion()) { Members = members, IsFromAdmin = IsOwn(message) };
    }

    private static bool IsOwn(IncomingMessage message) => message.Producer == OwnProducer && message.ReadVersion() is not null;

    private static string ReadText(JsonElement body, string name, TextRule rule)
    {
        if (!body.TryGetProperty(name, out var value) || value.ValueKind != JsonValueKind.String)
            throw new InvalidMessageException($"'{name}' is missing or not a string.");

        var text = value.GetString()!;
        return rule.FindFaultInMessage(text) is { } fault ? throw new InvalidMessageException($"'{name}' {fault}") : text;
    }
}

using System.Text.Json;

namespace ProductPlatform.Messaging.Contracts;

/// <summary>The removal of a like. It can arrive before the like, because the two events use different queues.</summary>
/// <param name="Like">The message ID of the like.</param>
public sealed record ProductUnliked(int ProductId, Guid Like) : IIncomingEvent<ProductUnliked>
{
    public static string Exchange => Topology.UnlikeExchange;

    public static ProductUnliked? Read(string? name, IncomingMessage message)
    {
        if (name != EventNames.ProductUnliked)
            return null;

        var body = message.ReadObject();
        return body.TryGetProperty("like", out var like) && like.ValueKind == JsonValueKind.String && like.TryGetGuid(out var messageId)
            ? new ProductUnliked(IncomingMessage.ReadId(body), messageId)
            : throw new InvalidMessageException("'like' is missing or not a UUID.");
    }
}

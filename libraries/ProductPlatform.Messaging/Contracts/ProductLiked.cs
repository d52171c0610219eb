namespace ProductPlatform.Messaging.Contracts;

/// <param name="IsForeign">Whether another producer has sent the like, so that Main doesn't have it.</param>
public sealed record ProductLiked(int ProductId, bool IsForeign = false) : IIncomingEvent<ProductLiked>
{
    private const string OwnProducer = "Main.Api";

    public static string Exchange => Topology.LikeExchange;

    public static ProductLiked? Read(string? name, IncomingMessage message) =>
        name == EventNames.ProductLiked ? new ProductLiked(message.ReadId(), IsForeign: message.Producer != OwnProducer) : null;
}

namespace ProductPlatform.Messaging.Contracts;

/// <summary>All likes of a product, as the dashboard shows them.</summary>
public sealed record LikeTotal(int ProductId, long Likes);

/// <summary>The totals of some products, which <c>AddCatalogueCopy</c> sends. A total can arrive before its product.</summary>
/// <param name="Version">Store it with each total, and skip a total whose version isn't higher.</param>
public sealed record LikeTotals(long Version, IReadOnlyList<LikeTotal> Totals) : IIncomingEvent<LikeTotals>
{
    internal const string EventName = "likes_counted";

    /// <summary>A service sends the totals to its own queue.</summary>
    public static string? Exchange => null;

    /// <summary>A handler can then compare the versions without locking its rows.</summary>
    public static bool NeedsSingleConsumer => true;

    public static LikeTotals? Read(string? name, IncomingMessage message) => name == EventName ? message.ReadJson<LikeTotals>() : null;
}

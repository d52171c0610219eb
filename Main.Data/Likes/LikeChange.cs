using System.Diagnostics;
using ProductPlatform.Messaging.Publishing;

namespace Main.Data.Likes;

public enum LikeOutcome
{
    Liked,
    AlreadyLiked,
    UnknownProduct,

    /// <summary>Main.Api found no user for the like. <see cref="LikeStore"/> does not return this value.</summary>
    NoUserAvailable,
    Unliked,

    /// <summary>There was no like to remove.</summary>
    NotLiked,

    /// <summary>The shop refused to make the client a visitor. <see cref="LikeStore"/> does not return this value.</summary>
    TooManyNewVisitors,

    /// <summary>The shop has issued a cookie, and the browser must repeat the request. <see cref="LikeStore"/> does not return this value.</summary>
    CookieIssued,

    /// <summary>The request needs the cookie of a visitor. <see cref="LikeStore"/> does not return this value.</summary>
    CookieMissing,
}

/// <param name="Likes">The total of the product after the change; 0 if the product isn't in the shop.</param>
public sealed record LikeResult(LikeOutcome Outcome, int Likes);

/// <summary>A request to add or remove a like. Two requests with the same values are different, because only one has an effect.</summary>
internal abstract class LikeChange(int productId)
{
    internal int ProductId => productId;
}

/// <summary>A like of either a user or a visitor. The message ID of its event identifies it, also when the transaction is retried.</summary>
internal sealed class NewLike(int productId, int? userId, Guid? visitorId, DateTime now) : LikeChange(productId)
{
    internal int? UserId { get; } = userId;

    internal Guid? VisitorId => visitorId;

    internal OutboxMessage Event { get; } = OutgoingEvents.ProductLiked(productId, userId, now);
}

internal sealed class LikeRemoval(int productId, Guid visitorId, DateTime now) : LikeChange(productId)
{
    private readonly Activity? _request = Activity.Current;

    internal Guid VisitorId => visitorId;

    /// <param name="like">The message ID of the like.</param>
    internal OutboxMessage CreateEvent(Guid like) => OutgoingEvents.ProductUnliked(ProductId, like, now, _request);
}

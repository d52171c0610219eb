using Main.Api.Catalogue;
using Main.Api.Catalogue.Memory;

namespace Main.Api.Likes;

/// <summary>What happens to a like without the cookie of a visitor.</summary>
internal enum WithoutCookie
{
    /// <summary>The answer sets the cookie, and the like counts.</summary>
    Count,

    /// <summary>The answer only sets the cookie, so that a browser that blocks it adds no like.</summary>
    IssueCookie,

    /// <summary>The cookie was issued and hasn't come back.</summary>
    Refuse,
}

/// <summary>Adds and removes the likes of a request's visitor. The first like makes a browser a visitor.</summary>
internal sealed class VisitorLikes(LikeStore likes, VisitorCookie cookie, NewVisitorLimit limit, LiveCatalogue catalogue, MainDbContext db)
{
    internal async Task<LikeResult> LikeAsync(HttpContext context, int product, WithoutCookie withoutCookie)
    {
        var response = context.Response;
        if (UnsignedHearts.From(context.Request).TrySet(product, isFilled: true, response))
            return await ReadResultAsync(product, LikeOutcome.AlreadyLiked);

        var visitor = await cookie.FindAsync(context);
        if (visitor is null)
        {
            // Check the product first. Otherwise, each invented ID would have its own limit and issue cookies.
            if (!await IsInShopAsync(product))
                return new LikeResult(LikeOutcome.UnknownProduct, 0);
            if (withoutCookie == WithoutCookie.Refuse)
                return await ReadResultAsync(product, LikeOutcome.CookieMissing);

            if (!limit.TryAdd(ClientAddress.From(context), product, out var retryAfter))
            {
                response.Headers.RetryAfter = Math.Ceiling(retryAfter.TotalSeconds).ToString(CultureInfo.InvariantCulture);
                return await ReadResultAsync(product, LikeOutcome.TooManyNewVisitors);
            }

            visitor = cookie.Create();
            if (withoutCookie == WithoutCookie.IssueCookie)
            {
                VisitorCookie.Send(visitor, response);
                return await ReadResultAsync(product, LikeOutcome.CookieIssued);
            }
        }

        // A request that fails may have stored the like. With the cookie, repeating it doesn't count twice.
        VisitorCookie.Send(visitor, response);
        return await likes.LikeAsync(product, visitor.Id, context.RequestAborted);
    }

    internal async Task<LikeResult> UnlikeAsync(HttpContext context, int product)
    {
        var isUnsigned = UnsignedHearts.From(context.Request).TrySet(product, isFilled: false, context.Response);
        return await cookie.FindAsync(context) is { } visitor
            ? await likes.UnlikeAsync(product, visitor.Id, context.RequestAborted)
            : await ReadResultAsync(product, isUnsigned ? LikeOutcome.NotLiked : LikeOutcome.CookieMissing);
    }

    /// <summary>The cache can have a product that has just left the shop. The transaction of the like checks it again.</summary>
    private async ValueTask<bool> IsInShopAsync(int product) =>
        catalogue.Last?.Snapshot.Find(product) is not null || await Item.ReadAsync(db, [product], CancellationToken.None) is [_];

    /// <summary>Returns the result of a request that stores nothing. Cancelling its query would cost more than finishing it.</summary>
    private async Task<LikeResult> ReadResultAsync(int product, LikeOutcome outcome) =>
        await Item.ReadAsync(db, [product], CancellationToken.None) is [var item]
            ? new LikeResult(outcome, item.Likes)
            : new LikeResult(LikeOutcome.UnknownProduct, 0);
}

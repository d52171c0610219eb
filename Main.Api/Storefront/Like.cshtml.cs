using Main.Api.Storefront.Visitors;

namespace Main.Api.Storefront;

/// <summary>Stores the like of a visitor. The first like makes a browser a visitor.</summary>
internal sealed class LikeModel(LikeStore likes, VisitorCookie cookie, NewVisitorLimit limit, MainDbContext db) : HeartPage(db)
{
    protected override async Task<LikeResult> ChangeAsync(int product, CancellationToken cancellationToken)
    {
        if (UnsignedHearts.From(Request).TrySet(product, isFilled: true, Response))
            return await ReadResultAsync(product, LikeOutcome.AlreadyLiked, cancellationToken);

        var visitor = await cookie.FindAsync(HttpContext);
        if (visitor is null)
        {
            // Check the product first. Otherwise, each invented ID would have its own limit and issue cookies.
            var current = await ReadResultAsync(product, LikeOutcome.NotLiked, cancellationToken);
            if (current.Outcome == LikeOutcome.UnknownProduct)
                return current;

            if (!limit.TryAdd(ClientAddress.From(HttpContext), product, out var retryAfter))
            {
                Response.Headers.RetryAfter = Math.Ceiling(retryAfter.TotalSeconds).ToString(CultureInfo.InvariantCulture);
                return current with { Outcome = LikeOutcome.TooManyNewVisitors };
            }

            visitor = cookie.Create();
        }

        // A request that fails may have stored the like. With the cookie, repeating it doesn't count twice.
        VisitorCookie.Send(visitor, Response);
        return await likes.LikeAsync(product, visitor.Id, cancellationToken);
    }
}

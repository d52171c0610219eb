using Main.Api.Storefront.Visitors;

namespace Main.Api.Storefront;

/// <summary>Removes the like of a visitor.</summary>
internal sealed class UnlikeModel(LikeStore likes, VisitorCookie cookie, MainDbContext db) : HeartPage(db)
{
    protected override async Task<LikeResult> ChangeAsync(int product, CancellationToken cancellationToken)
    {
        UnsignedHearts.From(Request).TrySet(product, isFilled: false, Response);
        return await cookie.FindAsync(HttpContext) is { } visitor
            ? await likes.UnlikeAsync(product, visitor.Id, cancellationToken)
            : await ReadResultAsync(product, LikeOutcome.NotLiked, cancellationToken);
    }
}

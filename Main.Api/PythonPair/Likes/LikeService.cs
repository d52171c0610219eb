using Main.Api.PythonPair.Users;

namespace Main.Api.PythonPair.Likes;

/// <summary>Stores likes from the API. Admin picks the user of each like.</summary>
internal sealed class LikeService(MainDbContext db, UserPool users, LikeStore likes)
{
    internal async Task<LikeOutcome> LikeAsync(int productId, CancellationToken cancellationToken)
    {
        var user = users.TryTake();
        if (user is null)
        {
            // Check the product first, so that requests with invalid IDs cause no requests to Admin.
            if (!await db.Products.AnyAsync(product => product.Id == productId && product.DeletedAt == null, cancellationToken))
                return LikeOutcome.UnknownProduct;

            user = await users.TakeAsync(cancellationToken);
        }

        return user is { } userId ? await likes.LikeAsync(productId, userId, cancellationToken) : LikeOutcome.NoUserAvailable;
    }
}

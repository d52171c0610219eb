using ProductPlatform.Catalogue;
using ProductPlatform.Database.Changes;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Receiving;

namespace Main.Data.Shop;

/// <summary>Stores the identity with the highest version, so duplicates and the order of arrival don't affect the result.</summary>
public sealed class ShopProjector : IBatchHandler<MainDbContext, ShopChanged>
{
    public async Task HandleAsync(MainDbContext db, IReadOnlyList<ShopChanged> events, CancellationToken cancellationToken)
    {
        var shop = await StoredShop.LockAsync(db, cancellationToken);
        if (events.MaxBy(change => change.Version) is not { } newest || newest.Version <= shop.Version)
            return;

        shop.Version = newest.Version;
        shop.Identity = newest.Identity;
        // Makes every Main.Api read the identity again.
        await db.CountChangeAsync(cancellationToken);
    }
}

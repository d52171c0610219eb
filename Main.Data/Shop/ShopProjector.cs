using Main.Data.Likes;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Changes;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Receiving;

namespace Main.Data.Shop;

/// <summary>Stores each part of the shop with its highest version, so duplicates and the order of arrival don't affect the result.</summary>
public sealed class ShopProjector : IBatchHandler<MainDbContext, ShopChanged>
{
    public async Task HandleAsync(MainDbContext db, IReadOnlyList<ShopChanged> events, CancellationToken cancellationToken)
    {
        var shop = await StoredShop.LockAsync(db, cancellationToken);
        var pages = events.Any(change => change.Page is not null) ? await StoredPage.ReadAllAsync(db, cancellationToken) : [];
        foreach (var change in events)
        {
            if (change.Version > shop.Version)
            {
                shop.Version = change.Version;
                shop.Identity = Complete(change, shop.Identity);
            }

            if (change.Renames is { } renames && renames.Version > shop.RenamesVersion)
            {
                shop.RenamesVersion = renames.Version;
                shop.Renames = renames.Names;
            }

            if (change.Page is { } page && pages[page.Id - 1] is var stored && page.Version > stored.Version)
            {
                stored.Version = page.Version;
                stored.Change(page.ReadContent());
                stored.FormerSlugs = page.FormerSlugs ?? stored.FormerSlugs;
            }
        }

        foreach (var count in events.OrderBy(change => change.Version).SelectMany(change => change.SampleLikes))
            await SampleLikeRows.ReplaceAsync(db, count, cancellationToken);

        // Makes every Main.Api read the shop again.
        if (db.ChangeTracker.HasChanges() || events.Any(change => change.SampleLikes.Any()))
            await db.CountChangeAsync(cancellationToken);
    }

    /// <summary>Keeps the stored values of the members that the sender doesn't know.</summary>
    private static ShopIdentity Complete(ShopChanged change, ShopIdentity stored)
    {
        var sent = change.Identity with
        {
            CountsVisits = change.KnowsVisits ? change.Identity.CountsVisits : stored.CountsVisits,
            PriceNote = change.KnowsPriceNote ? change.Identity.PriceNote : stored.PriceNote,
        };
        return change.IsComplete
            ? sent
            : sent with
            {
                HidesName = stored.HidesName,
                TileShape = stored.TileShape,
                DefaultLink = stored.DefaultLink,
            };
    }
}

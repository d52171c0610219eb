using Main.Data.Likes;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Catalogue;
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
        foreach (var change in events)
        {
            // The events of one version agree, but the first to arrive can have fewer members.
            if (change.Version >= shop.Version)
            {
                shop.Version = change.Version;
                shop.Identity = shop.Identity.With(change.Members);
            }

            // After a restore, Admin gives a version to a second list.
            if (change.Renames is { } renames && renames.Version >= shop.RenamesVersion)
            {
                shop.RenamesVersion = renames.Version;
                shop.Renames = renames.Names;
            }
        }

        if (events.Select(change => change.Page).OfType<PageMessage>().ToList() is [_, ..] pages)
            await PageProjector.ApplyAsync(db, pages, cancellationToken);

        foreach (var count in events.OrderBy(change => change.Version).SelectMany(change => change.SampleLikes))
            await SampleLikeRows.ReplaceAsync(db, count, cancellationToken);

        // Makes every Main.Api read the shop again.
        if (db.ChangeTracker.HasChanges() || events.Any(change => change.SampleLikes.Count > 0))
            await db.CountChangeAsync(cancellationToken);
    }
}

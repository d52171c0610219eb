using ProductPlatform.Database.Catalogue;
using ProductPlatform.Database.Changes;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Receiving;

namespace Main.Data.Shop;

/// <summary>Stores each text page with its highest version, so duplicates and the order of arrival don't affect the result.</summary>
public sealed class PageProjector : IBatchHandler<MainDbContext, PageMessage>
{
    public async Task HandleAsync(MainDbContext db, IReadOnlyList<PageMessage> events, CancellationToken cancellationToken)
    {
        await StoredShop.LockAsync(db, cancellationToken);
        await ApplyAsync(db, events, cancellationToken);
        if (db.ChangeTracker.HasChanges())
            await db.CountChangeAsync(cancellationToken);
    }

    /// <summary>The caller holds the lock of <see cref="StoredShop"/>.</summary>
    internal static async Task ApplyAsync(MainDbContext db, IEnumerable<PageMessage> pages, CancellationToken cancellationToken)
    {
        var places = await StoredPage.ReadAllAsync(db, cancellationToken);
        foreach (var page in pages)
        {
            // The stored version applies again, because an earlier worker can have left out members.
            var stored = places[page.Id - 1];
            if (page.Version < stored.Version)
                continue;

            stored.Version = page.Version;
            stored.Change(page.ReadContent(stored.IsFooterOnly));
            stored.FormerSlugs = page.FormerSlugs ?? stored.FormerSlugs;
        }
    }
}

using ProductPlatform.Catalogue;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Publishing;

namespace Admin.Data.Shop;

public enum PageOutcome
{
    Saved,

    /// <summary>The page was changed or deleted after the user opened it.</summary>
    Conflict,
    SlugInUse,

    /// <summary>The shop has the maximum number of pages.</summary>
    Full,
}

/// <summary>Changes the text pages, and writes their events in the same transaction.</summary>
public sealed class PageStore(AdminDbContext db, TimeProvider time)
{
    /// <param name="id">Null for a new page.</param>
    /// <param name="seenVersion">The version that the user has edited.</param>
    /// <param name="content">Null deletes the page.</param>
    /// <param name="addAuditEntry">Runs in the transaction, with the previous content.</param>
    public Task<PageOutcome> SaveAsync(
        int? id,
        long seenVersion,
        TextPage? content,
        Action<TextPage?> addAuditEntry,
        CancellationToken cancellationToken
    ) =>
        db.InTransactionAsync(
            async token =>
            {
                var shop = await ShopStore.LockForEventAsync(db, token);
                var pages = await StoredPage.ReadAllAsync(db, token);
                if (pages.Find(place => id is null ? place.Slug is null : place.Id == id) is not { } page)
                    return Refuse(id is null ? PageOutcome.Full : PageOutcome.Conflict);
                if (id is not null && page.Version != seenVersion)
                    return Refuse(PageOutcome.Conflict);
                if (content is not null && pages.Exists(other => other != page && other.Slug == content.Slug))
                    return Refuse(PageOutcome.SlugInUse);

                addAuditEntry(page.Content);
                page.Change(content);
                // All pages share one sequence, so Main can tell which of two pages took a slug last.
                page.Version = ProductVersions.Next(pages.Max(place => place.Version));
                db.Outbox.Add(OutgoingEvents.PageChanged(shop, page, time.GetUtcNow().UtcDateTime));
                await db.SaveChangesAsync(token);
                return PageOutcome.Saved;
            },
            cancellationToken
        );

    /// <summary>Forgets the rows that were added for free places, so that nothing saves them without the lock.</summary>
    private PageOutcome Refuse(PageOutcome outcome)
    {
        db.ChangeTracker.Clear();
        return outcome;
    }
}

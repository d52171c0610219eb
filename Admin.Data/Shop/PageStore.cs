using System.Linq.Expressions;
using Admin.Data.Pictures;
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
    private DateTime Now => time.GetUtcNow().UtcDateTime;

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
    ) => SaveAsync(id, seenVersion, content, formerSlugs: [], addAuditEntry, cancellationToken);

    /// <summary>Saves a page of another shop, whose earlier addresses lead to it here too.</summary>
    public Task<PageOutcome> SaveAsync(
        int? id,
        long seenVersion,
        TextPage? content,
        IReadOnlyList<string> formerSlugs,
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
                await db.RenewPicturesAsync(ShopPictures.FindNames([page.Text, content?.Text]), Now, token);
                if (content is null && page.Content is not null)
                    await KeepDeletedAsync(page, token);
                else if (page.Content is not null && page.Content != content)
                    await KeepEarlierAsync(page, token);
                if (id is null)
                    await PutLastAsync(shop, page, token);

                page.Change(content);
                page.FormerSlugs =
                [
                    .. formerSlugs.Where(slug => slug != page.Slug).Union(page.FormerSlugs).TakeLast(TextPage.MaxFormerSlugs),
                ];
                return await AnnounceAsync(page, pages, token);
            },
            cancellationToken
        );

    /// <summary>Brings a deleted page back, to its former position if no other page has taken its place.</summary>
    /// <param name="addAuditEntry">Runs in the transaction, with the title.</param>
    public Task<PageOutcome> RestoreAsync(int deletedId, Action<string> addAuditEntry, CancellationToken cancellationToken) =>
        db.InTransactionAsync(
            async token =>
            {
                var shop = await ShopStore.LockForEventAsync(db, token);
                var pages = await StoredPage.ReadAllAsync(db, token);
                if (await db.DeletedPages.SingleOrDefaultAsync(row => row.Id == deletedId, token) is not { } deleted)
                    return Refuse(PageOutcome.Conflict);
                if (pages.Where(place => place.Slug is null).MaxBy(place => place.Id == deleted.Place) is not { } page)
                    return Refuse(PageOutcome.Full);
                if (pages.Exists(other => other.Slug == deleted.Slug))
                    return Refuse(PageOutcome.SlugInUse);

                addAuditEntry(deleted.Title);
                if (page.Id != deleted.Place)
                    await PutLastAsync(shop, page, token);

                deleted.RestoreTo(page);
                await MoveEarlierAsync(earlier => earlier.DeletedPageId == deleted.Id, page.Id, deletedId: null, token);
                db.DeletedPages.Remove(deleted);
                return await AnnounceAsync(page, pages, token);
            },
            cancellationToken
        );

    private async Task<PageOutcome> AnnounceAsync(StoredPage page, List<StoredPage> all, CancellationToken cancellationToken)
    {
        // All pages share one sequence, so Main can tell which of two pages took a slug last.
        page.Version = ProductVersions.Next(all.Max(place => place.Version));
        db.Outbox.Add(OutgoingEvents.PageChanged(page, Now));
        await db.SaveChangesAsync(cancellationToken);
        return PageOutcome.Saved;
    }

    private async Task KeepDeletedAsync(StoredPage page, CancellationToken cancellationToken)
    {
        var oldest = db.DeletedPages.OrderByDescending(deleted => deleted.Id).Skip(DeletedPage.MaxCount - 1);
        db.DeletedPages.RemoveRange(await oldest.ToListAsync(cancellationToken));
        var deleted = db.DeletedPages.Add(DeletedPage.From(page, Now)).Entity;
        await db.SaveChangesAsync(cancellationToken);
        await MoveEarlierAsync(earlier => earlier.PageId == page.Id, pageId: null, deleted.Id, cancellationToken);
    }

    private async Task KeepEarlierAsync(StoredPage page, CancellationToken cancellationToken)
    {
        var oldest = await db
            .EarlierPages.Where(earlier => earlier.PageId == page.Id)
            .OrderByDescending(earlier => earlier.Id)
            .Skip(EarlierPage.MaxCount - 1)
            .ToListAsync(cancellationToken);
        db.EarlierPages.RemoveRange(oldest);
        db.EarlierPages.Add(EarlierPage.From(page, Now));
    }

    private Task<int> MoveEarlierAsync(
        Expression<Func<EarlierPage, bool>> condition,
        int? pageId,
        int? deletedId,
        CancellationToken cancellationToken
    ) =>
        db
            .EarlierPages.Where(condition)
            .ExecuteUpdateAsync(
                set => set.SetProperty(earlier => earlier.PageId, pageId).SetProperty(earlier => earlier.DeletedPageId, deletedId),
                cancellationToken
            );

    /// <summary>A new page would otherwise get the position of the deleted page whose place it takes.</summary>
    private async Task PutLastAsync(StoredShop shop, StoredPage page, CancellationToken cancellationToken)
    {
        var others = await StoredPage.ListAsync(db, shop.Identity, cancellationToken);
        List<int> order = [.. others.Select(other => other.Id), page.Id];
        if (!OwnOrder.Apply(order.Order(), shop.Identity.PageOrder, id => id).SequenceEqual(order))
            ShopStore.Change(db, shop, shop.Identity with { PageOrder = order }, Now);
    }

    /// <summary>Forgets the rows that were added for free places, so that nothing saves them without the lock.</summary>
    private PageOutcome Refuse(PageOutcome outcome)
    {
        db.ChangeTracker.Clear();
        return outcome;
    }
}

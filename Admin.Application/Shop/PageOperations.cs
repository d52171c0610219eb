using Admin.Data.Shop;
using ProductPlatform.Catalogue;

namespace Admin.Application.Shop;

/// <param name="SeenVersion">The version that the actor has edited.</param>
/// <param name="Content">Null deletes the page.</param>
public sealed record PageEdit(long SeenVersion, TextPage? Content)
{
    /// <summary>Further addresses that lead to the page.</summary>
    public IReadOnlyList<string> FormerSlugs { get; init; } = [];
}

/// <summary>Adds, changes, orders, deletes and restores the text pages of the shop.</summary>
public sealed class PageOperations(AdminDbContext db, ShopStore shop, PageStore pages, AuditLog audit)
{
    /// <param name="id">Null for a new page.</param>
    /// <param name="edit">Gets the locked settings and the page, which is null if it is new or deleted. It returns null to save nothing.</param>
    /// <returns>Null if <paramref name="edit"/> has returned null.</returns>
    public Task<PageOutcome?> EditAsync(
        Actor actor,
        int? id,
        Func<ShopIdentity, StoredPage?, PageEdit?> edit,
        CancellationToken cancellationToken
    )
    {
        actor.Require(Permissions.ChangeShop);
        return db.InTransactionAsync<PageOutcome?>(
            async token =>
            {
                var stored = await StoredShop.LockAsync(db, token);
                return edit(stored.Identity, await db.FindPageAsync(id, token)) is { } wanted
                    ? await SaveAsync(actor, id, wanted, token)
                    : null;
            },
            cancellationToken
        );
    }

    /// <summary>Gives a page the content of an earlier version, if it still has <paramref name="seenVersion"/>.</summary>
    /// <returns>Null if the earlier version is no longer kept.</returns>
    public async Task<PageOutcome?> RevertAsync(Actor actor, int id, long earlier, long seenVersion, CancellationToken cancellationToken)
    {
        actor.Require(Permissions.ChangeShop);
        return await db.FindEarlierAsync(id, earlier, cancellationToken) is { } found
            ? await SaveAsync(actor, id, new PageEdit(seenVersion, found.ToContent()), cancellationToken)
            : null;
    }

    public Task<PageOutcome> RestoreAsync(Actor actor, int deletedId, CancellationToken cancellationToken)
    {
        actor.Require(Permissions.ChangeShop);
        return pages.RestoreAsync(deletedId, title => audit.AddShopChange(actor, AuditPhrase.PageRestored.With(title)), cancellationToken);
    }

    /// <param name="to">The new position, from 0.</param>
    /// <returns>The previous position; -1 if the page doesn't exist.</returns>
    public Task<int> MoveAsync(Actor actor, int id, int to, CancellationToken cancellationToken)
    {
        actor.Require(Permissions.ChangeShop);
        return db.InTransactionAsync(
            async token =>
            {
                var stored = await StoredShop.LockAsync(db, token);
                var all = await StoredPage.ListAsync(db, stored.Identity, token);
                var from = all.FindIndex(page => page.Id == id);
                if (from < 0)
                    return from;

                var order = OwnOrder.Move(all.Select(page => page.Id), id, to);
                var details = ShopAudit.DescribeMove(all[from].Title, from, order.IndexOf(id));
                await shop.SaveAsync(stored, stored.Identity with { PageOrder = order }, _ => audit.AddShopChange(actor, details), token);
                return from;
            },
            cancellationToken
        );
    }

    private Task<PageOutcome> SaveAsync(Actor actor, int? id, PageEdit edit, CancellationToken cancellationToken) =>
        pages.SaveAsync(
            id,
            edit.SeenVersion,
            edit.Content,
            edit.FormerSlugs,
            previous => audit.AddShopChange(actor, ShopAudit.DescribeChange(previous, edit.Content)),
            cancellationToken
        );
}

using Admin.Data.Pictures;
using ProductPlatform.Catalogue;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Publishing;

namespace Admin.Data.Shop;

/// <summary>Changes the shop's identity, and writes its event in the same transaction.</summary>
public sealed class ShopStore(AdminDbContext db, TimeProvider time)
{
    private DateTime Now => time.GetUtcNow().UtcDateTime;

    public async Task<ShopIdentity> ReadAsync(CancellationToken cancellationToken) =>
        (await StoredShop.ReadAsync(db, cancellationToken)).Identity;

    /// <summary>Reads the shop, and locks its settings and pages until the caller's transaction ends.</summary>
    public Task<StoredShop> LockAsync(CancellationToken cancellationToken) =>
        db.InTransactionAsync(token => StoredShop.LockAsync(db, token), cancellationToken);

    /// <param name="locked">The result of <see cref="LockAsync"/>.</param>
    /// <param name="addAuditEntry">Runs in the transaction, with the previous identity.</param>
    public async Task SaveAsync(
        StoredShop locked,
        ShopIdentity identity,
        Action<ShopIdentity> addAuditEntry,
        CancellationToken cancellationToken
    )
    {
        if (!await TrySaveAsync(identity, locked.Version, addAuditEntry, cancellationToken))
            throw new InvalidOperationException("The shop was changed after it was locked. Lock and save it in one transaction.");
    }

    /// <param name="seenVersion">The version that the user has edited.</param>
    /// <param name="addAuditEntry">Runs in the transaction, with the previous identity.</param>
    /// <returns>False if the stored version is another one. Nothing is changed then.</returns>
    public Task<bool> TrySaveAsync(
        ShopIdentity identity,
        long seenVersion,
        Action<ShopIdentity> addAuditEntry,
        CancellationToken cancellationToken
    ) =>
        db.InTransactionAsync(
            async token =>
            {
                var shop = await StoredShop.LockAsync(db, token);
                if (shop.Version != seenVersion)
                    return false;

                await db.RenewPicturesAsync([.. shop.Identity.GetPictureNames(), .. identity.GetPictureNames()], Now, token);
                addAuditEntry(shop.Identity);
                Change(db, shop, identity, Now);
                await db.SaveChangesAsync(token);
                return true;
            },
            cancellationToken
        );

    /// <summary>Turns on the counting of visits in a database that has no users, products or identity yet. Otherwise, the owner decides.</summary>
    public async Task CountVisitsIfNewAsync(CancellationToken cancellationToken)
    {
        var isUsed =
            await db.Users.AnyAsync(cancellationToken)
            || await db.Products.AnyAsync(cancellationToken)
            || await db.ProductHistory.AnyAsync(cancellationToken);
        if (!isUsed)
            await TrySaveAsync(ShopIdentity.Default with { CountsVisits = true }, seenVersion: 0, _ => { }, cancellationToken);
    }

    /// <summary>Publishes identity, pages and renames with versions above those of Main, unless both services still have the default.</summary>
    public Task<bool> ResyncAsync(long mainVersion, CancellationToken cancellationToken) =>
        db.InTransactionAsync(
            async token =>
            {
                var shop = await StoredShop.LockAsync(db, token);
                if (shop.Version == 0 && mainVersion == 0)
                    return false;

                shop.Version = ProductVersions.Next(shop.Version, mainVersion);
                db.Outbox.Add(OutgoingEvents.ShopChanged(shop.Identity, shop.Version, Now));
                shop.RenamesVersion = ProductVersions.Next(shop.RenamesVersion, mainVersion);
                db.Outbox.Add(OutgoingEvents.CategoriesRenamed(shop, Now));

                // Free places are published too, because Main can have a page that Admin has lost in a restore.
                var pages = await StoredPage.ReadAllAsync(db, token);
                var version = ProductVersions.Next(pages.Max(page => page.Version), mainVersion);
                foreach (var page in pages)
                {
                    page.Version = version;
                    db.Outbox.Add(OutgoingEvents.PageChanged(page, Now));
                }

                await db.SaveChangesAsync(token);
                return true;
            },
            cancellationToken
        );

    /// <summary>Lets the address of a category lead to its new name, which also gets its place. It doesn't change products.</summary>
    /// <returns>What the caller <see cref="RecordAsync">records</see> after it has changed the products.</returns>
    public Task<ShopEffects> AddRenameAsync(CategoryRename rename, CancellationToken cancellationToken) =>
        db.InTransactionAsync(
            async token =>
            {
                var shop = await LockForEventAsync(db, token);
                var previous = shop.Renames;
                // The products can have returned from a new name one by one. Its address then follows them too.
                if (CategoryRename.Find(previous, rename.From) is { } left && !await HasProductsAsync(left, token))
                    shop.Renames = new CategoryRename(left, rename.From).AddTo(previous);

                var change = new NameChange(rename.From, rename.To, IsMerge: await HasProductsAsync(rename.To, token));
                var addresses = new Overwritten<IReadOnlyList<CategoryRename>>(previous, rename.AddTo(shop.Renames));
                await SaveCategoryChangeAsync(shop, change, addresses.Written, token);
                return new ShopEffects { Category = change, Addresses = addresses };
            },
            cancellationToken
        );

    /// <summary>Stores what the change of products with this time and actor has done to the shop. Call it in the same transaction.</summary>
    public Task RecordAsync(DateTime at, string actor, ShopEffects effects, CancellationToken cancellationToken) =>
        db.InsertAsync([ShopRevision.Create(at, actor, effects)], cancellationToken);

    /// <summary>Replaces all former names of categories.</summary>
    public Task<bool> ReplaceRenamesAsync(IReadOnlyList<CategoryRename> renames, CancellationToken cancellationToken) =>
        db.InTransactionAsync(async token => await SaveRenamesAsync(await LockForEventAsync(db, token), renames, token), cancellationToken);

    /// <summary>Gives the locked shop its next version, and adds the event.</summary>
    internal static void Change(AdminDbContext db, StoredShop shop, ShopIdentity identity, DateTime now)
    {
        shop.Identity = identity;
        shop.Version = ProductVersions.Next(shop.Version);
        db.Outbox.Add(OutgoingEvents.ShopChanged(identity, shop.Version, now));
    }

    /// <summary>Locks the shop for an event that repeats its identity. The default identity gets a version, because an event needs one.</summary>
    internal static async Task<StoredShop> LockForEventAsync(AdminDbContext db, CancellationToken cancellationToken)
    {
        var shop = await StoredShop.LockAsync(db, cancellationToken);
        shop.Version = Math.Max(shop.Version, ProductVersions.First);
        return shop;
    }

    internal Task SaveCategoryChangeAsync(
        StoredShop locked,
        NameChange change,
        IReadOnlyList<CategoryRename> renames,
        CancellationToken cancellationToken
    )
    {
        List<string> order = [.. locked.Identity.CategoryOrder.Select(name => OwnOrder.Swap(name, change.From, change.To))];
        if (!change.IsMerge && !order.SequenceEqual(locked.Identity.CategoryOrder))
            Change(db, locked, locked.Identity with { CategoryOrder = order }, Now);
        return SaveRenamesAsync(locked, renames, cancellationToken);
    }

    internal async Task<bool> HasProductsAsync(string name, CancellationToken cancellationToken) =>
        await db.Products.ReadCategoryAsync(name, cancellationToken) is { Products: > 0 } category && category.HasName(name);

    private async Task<bool> SaveRenamesAsync(StoredShop shop, IReadOnlyList<CategoryRename> renames, CancellationToken cancellationToken)
    {
        shop.Renames = renames;
        shop.RenamesVersion = ProductVersions.Next(shop.RenamesVersion);
        db.Outbox.Add(OutgoingEvents.CategoriesRenamed(shop, Now));
        await db.SaveChangesAsync(cancellationToken);
        return true;
    }
}

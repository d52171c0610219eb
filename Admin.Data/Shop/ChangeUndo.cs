using ProductPlatform.Catalogue;

namespace Admin.Data.Shop;

/// <summary>
/// Undoes a change of products together with its <see cref="ShopEffects"/>, in one transaction. It records its own effects, so it can be
/// undone too.
/// </summary>
public sealed class ChangeUndo(AdminDbContext db, ProductUndo products, ShopStore store, TimeProvider time)
{
    /// <summary>Undoes the author's change, which the history records as a change of the actor.</summary>
    /// <param name="mayDelete">Whether the actor is allowed to delete products. If not, added products are kept.</param>
    public Task<Reversion> UndoAsync(DateTime at, string author, string actor, bool mayDelete, CancellationToken cancellationToken) =>
        db.InProductTransactionAsync(
            async token =>
            {
                var effects = await ShopRevision.FindAsync(db, at, author, token);
                // A rename also locks the shop before its products.
                if (effects is not null)
                    await StoredShop.LockAsync(db, token);

                var wasUsed = effects is not null && await IsOldNameUsedAsync(effects, token);
                var now = ProductJournal.GetNow(time);
                var result = await products.UndoAsync(at, author, actor, now, mayDelete, token);
                if (effects is null || result.Changed == 0)
                    return result;

                var entries = db.ProductHistory.Where(entry => entry.ChangedAt == now && entry.Actor == actor);
                var own = effects.Category is null
                    ? await UndoAttributeAsync(effects, wasUsed, token)
                    : await UndoCategoryAsync(effects, (await entries.Select(entry => entry.Category).FirstAsync(token))!, wasUsed, token);
                if (own is not null)
                    await store.RecordAsync(now, actor, own, token);
                return result;
            },
            cancellationToken
        );

    private async Task<bool> IsOldNameUsedAsync(ShopEffects effects, CancellationToken cancellationToken) =>
        effects switch
        {
            { Category: { } rename } => await store.HasProductsAsync(rename.From, cancellationToken),
            { Attribute: { } rename } => (await db.Products.ReadAttributesAsync(cancellationToken)).Find(rename.From) is not null,
            _ => false,
        };

    /// <param name="name">The category that the products have now. It isn't the old name if that was renamed since.</param>
    /// <param name="wasUsed">Whether products had the old name before the undo. It then keeps its place.</param>
    private async Task<ShopEffects> UndoCategoryAsync(ShopEffects effects, string name, bool wasUsed, CancellationToken cancellationToken)
    {
        var rename = effects.Category!;
        var shop = await ShopStore.LockForEventAsync(db, cancellationToken);
        var previous = shop.Renames;
        var isOldName = Category.GetKey(name) == Category.GetKey(rename.From);
        var addresses = isOldName ? CategoryRename.Undo(previous, effects.Addresses!.Previous, effects.Addresses.Written) : previous;

        // Visitors can have saved the address that the category had for a while.
        var wasOwnAddress = !(rename.IsMerge && isOldName) && CategoryRename.Find(addresses, rename.To) is null;
        if (wasOwnAddress && !await store.HasProductsAsync(rename.To, cancellationToken))
            addresses = new CategoryRename(rename.To, name).AddTo(addresses);

        var back = new NameChange(rename.To, name, IsMerge: rename.IsMerge || wasUsed || !isOldName);
        await store.SaveCategoryChangeAsync(shop, back, addresses, cancellationToken);
        return new ShopEffects { Category = back, Addresses = new(previous, addresses) };
    }

    private async Task<ShopEffects?> UndoAttributeAsync(ShopEffects effects, bool wasUsed, CancellationToken cancellationToken)
    {
        if (effects.Attribute is not { } rename || wasUsed || !await IsOldNameUsedAsync(effects, cancellationToken))
            return null;

        var shop = await StoredShop.LockAsync(db, cancellationToken);
        var settings = AttributeSettings.Swap(shop.Identity.Attributes, rename.To, rename.From);
        await store.SaveAsync(shop, shop.Identity with { Attributes = settings }, _ => { }, cancellationToken);
        return new ShopEffects { Attribute = new NameChange(rename.To, rename.From, IsMerge: false) };
    }
}

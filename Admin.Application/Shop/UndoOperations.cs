using Admin.Data.Shop;
using ProductPlatform.Catalogue;

namespace Admin.Application.Shop;

/// <summary>What an undo has done with the settings and pages that the import of a shop has saved.</summary>
public enum SettingsUndo
{
    /// <summary>The change had none.</summary>
    None,
    Done,

    /// <summary>The currency stays, because prices that were saved in it remain.</summary>
    DoneExceptCurrency,
    Forbidden,
}

public sealed record Undone(Reversion Products, SettingsUndo Settings);

/// <summary>Undoes a change of products, with everything else that it has saved.</summary>
public sealed class UndoOperations(AdminDbContext db, ChangeUndo undo, ShopStore shop, SettingOperations settings, PageOperations pages)
{
    /// <summary>Undoes the author's change of that time. Products that it has added are deleted only if the actor may delete products.</summary>
    public Task<Undone> UndoAsync(Actor actor, DateTime at, string author, CancellationToken cancellationToken)
    {
        actor.Require(Permissions.ChangeProducts);
        if (!actor.MayUndoChangesOf(author))
            throw new ForbiddenException();

        return db.InTransactionAsync(
            async token =>
            {
                var products = await undo.UndoAsync(at, author, actor.Name, actor.Can(Permissions.DeleteProducts), token);
                if (await ShopRevision.FindAsync(db, at, author, token) is not { Settings: not null } effects)
                    return new Undone(products, SettingsUndo.None);

                var result = actor.Can(Permissions.ChangeShop) ? await UndoImportAsync(actor, at, effects, token) : SettingsUndo.Forbidden;
                return new Undone(products, result);
            },
            cancellationToken
        );
    }

    private async Task<SettingsUndo> UndoImportAsync(Actor actor, DateTime at, ShopEffects effects, CancellationToken cancellationToken)
    {
        foreach (var page in effects.Pages)
        {
            // Both leave a page alone that has another version now.
            await (
                page.Previous is { } earlier
                    ? pages.RevertAsync(actor, page.Id, earlier, page.Written, cancellationToken)
                    : pages.EditAsync(actor, page.Id, (_, _) => new PageEdit(page.Written, Content: null), cancellationToken)
            );
        }

        var stored = await shop.LockAsync(cancellationToken);
        var addresses = CategoryRename.Undo(stored.Renames, effects.Addresses!.Previous, effects.Addresses.Written);
        if (!addresses.SequenceEqual(stored.Renames))
            await shop.ReplaceRenamesAsync(addresses, cancellationToken);

        var current = stored.Identity;
        var restored = await KeepIfDeletedAsync(
            current.Undo(effects.Settings!.Previous, effects.Settings.Written),
            current,
            cancellationToken
        );
        var keepsCurrency =
            restored.Currency != current.Currency
            && await db.Products.AnyAsync(product => product.Price != null && product.UpdatedAt >= at, cancellationToken);
        if (keepsCurrency)
            restored = restored with { Currency = current.Currency };

        await settings.ChangeAsync(actor, _ => Task.FromResult<ShopIdentity?>(restored), cancellationToken);
        return keepsCurrency ? SettingsUndo.DoneExceptCurrency : SettingsUndo.Done;
    }

    /// <summary>A replaced picture is deleted after a while, and can't return then.</summary>
    private async Task<ShopIdentity> KeepIfDeletedAsync(ShopIdentity restored, ShopIdentity current, CancellationToken cancellationToken)
    {
        var names = restored.GetPictureNames().ToList();
        var deleted = names
            .Except(await db.Pictures.Select(picture => picture.Name).Where(name => names.Contains(name)).ToListAsync(cancellationToken))
            .ToList();
        return restored with { Logo = Choose(shop => shop.Logo), OpeningPicture = Choose(shop => shop.OpeningPicture) };

        ShopPicture? Choose(Func<ShopIdentity, ShopPicture?> read) =>
            read(restored) is { } picture && deleted.Contains(picture.Picture) ? read(current) : read(restored);
    }
}

using Admin.Data.Shop;
using ProductPlatform.Catalogue;

namespace Admin.Application.Shop;

/// <summary>Changes the settings of the shop.</summary>
public sealed class SettingOperations(AdminDbContext db, ShopStore store, AuditLog audit)
{
    /// <summary>Adds an audit entry for each changed value, because all of them together may not fit into one.</summary>
    /// <param name="edit">Gets the locked shop, and returns its new settings; null to save nothing.</param>
    /// <returns>Whether the settings were saved.</returns>
    public Task<bool> ChangeAsync(Actor actor, Func<StoredShop, Task<ShopIdentity?>> edit, CancellationToken cancellationToken)
    {
        actor.Require(Permissions.ChangeShop);
        return db.InTransactionAsync(
            async token =>
            {
                var stored = await StoredShop.LockAsync(db, token);
                if (await edit(stored) is not { } changed)
                    return false;

                await store.SaveAsync(stored, changed, previous => AddAuditEntries(actor, previous, changed), token);
                return true;
            },
            cancellationToken
        );
    }

    private void AddAuditEntries(Actor actor, ShopIdentity before, ShopIdentity after)
    {
        foreach (var change in ShopAudit.DescribeChanges(before, after))
            audit.AddShopChange(actor, change);
    }
}

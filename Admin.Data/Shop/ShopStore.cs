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

                await RenewLogosAsync(shop.Identity.Logo?.Picture, identity.Logo?.Picture, token);
                addAuditEntry(shop.Identity);
                shop.Identity = identity;
                await AnnounceAsync(shop, ProductVersions.Next(shop.Version), token);
                return true;
            },
            cancellationToken
        );

    /// <summary>Publishes the identity with a version above that of Main, unless both services still have the default.</summary>
    public Task<bool> ResyncAsync(long mainVersion, CancellationToken cancellationToken) =>
        db.InTransactionAsync(
            async token =>
            {
                var shop = await StoredShop.LockAsync(db, token);
                if (shop.Version == 0 && mainVersion == 0)
                    return false;

                await AnnounceAsync(shop, ProductVersions.Next(shop.Version, mainVersion), token);
                return true;
            },
            cancellationToken
        );

    private async Task AnnounceAsync(StoredShop shop, long version, CancellationToken cancellationToken)
    {
        shop.Version = version;
        db.Outbox.Add(OutgoingEvents.ShopChanged(shop.Identity, version, Now));
        await db.SaveChangesAsync(cancellationToken);
    }

    /// <summary>Delays the clean-up, which can be running now. Main shows the previous logo until the event arrives.</summary>
    private Task<int> RenewLogosAsync(string? previous, string? next, CancellationToken cancellationToken) =>
        db
            .Pictures.Where(picture => picture.Name == previous || picture.Name == next)
            .ExecuteUpdateAsync(set => set.SetProperty(picture => picture.UploadedAt, Now), cancellationToken);
}

using ProductPlatform.Catalogue;
using ProductPlatform.Database.Changes;

namespace Main.Api.Catalogue;

/// <summary>Keeps the shop's identity in memory. A new identity increments the version of the products.</summary>
internal sealed class CurrentShop(VersionReader<MainDbContext> versions, TimeProvider time)
{
    private readonly VersionedCopy<StoredShop> _copy = new(
        versions.ReadAsync,
        () => versions.ReadWithVersionAsync(db => StoredShop.ReadAsync(db, CancellationToken.None)),
        time
    );

    /// <summary>The identity that was read last. It needs no database, so that error pages can use it.</summary>
    internal ShopIdentity LastKnown => _copy.Last?.Identity ?? ShopIdentity.Default;

    internal async ValueTask<ShopIdentity> GetAsync() => (await _copy.GetAsync()).Identity;
}

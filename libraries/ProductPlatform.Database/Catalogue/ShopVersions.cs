using ProductPlatform.Catalogue;

namespace ProductPlatform.Database.Catalogue;

/// <summary>The versions of the shop's settings, renamed categories and text pages in one of the two databases.</summary>
/// <param name="SettingsHash">The event of a page has the version of the settings but only some of them, so a version proves too little.</param>
/// <param name="Pages">The versions by <see cref="StoredPage.Id"/>.</param>
public sealed record ShopVersions(long Settings, string SettingsHash, long Renames, IReadOnlyDictionary<int, long> Pages)
{
    public static async Task<ShopVersions> ReadAsync(DbContext db, CancellationToken cancellationToken)
    {
        var shop = await StoredShop.ReadAsync(db, cancellationToken);
        var pages = await db.Set<StoredPage>()
            .Select(page => new { page.Id, page.Version })
            .ToDictionaryAsync(page => page.Id, page => page.Version, cancellationToken);
        return new ShopVersions(shop.Version, ContentHash.From(shop.Identity), shop.RenamesVersion, pages);
    }

    public long GetHighest() => Pages.Values.Append(Settings).Append(Renames).Max();
}

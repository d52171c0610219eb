using Admin.Data.Shop;
using ProductPlatform.Catalogue;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Publishing;

namespace Admin.Data.Seeding;

/// <summary>The identity and the text page of the sample shop.</summary>
public static class SampleShop
{
    /// <summary>Returns the identity with the default for each value that is still that of the sample shop.</summary>
    public static ShopIdentity WithoutSamples(ShopIdentity shop) =>
        shop with
        {
            Name = shop.Name == Samples.Shop.Name ? ShopIdentity.Default.Name : shop.Name,
            Tagline = shop.Tagline == Samples.Shop.Tagline ? null : shop.Tagline,
            DefaultLink = shop.DefaultLink == Samples.Shop.DefaultLink ? null : shop.DefaultLink,
            PriceNote = shop.PriceNote == Samples.Shop.PriceNote ? null : shop.PriceNote,
        };

    public static bool IsSample(StoredPage page) => page.Content == Samples.About;

    public static bool IsSample(ProductContent product) => Samples.Products.Any(sample => sample.Image == product.Image);

    /// <summary>Names a shop that has neither a name nor pages, and keeps its other settings.</summary>
    internal static async Task AddAsync(AdminDbContext db, TimeProvider time, CancellationToken cancellationToken)
    {
        var stored = await StoredShop.ReadAsync(db, cancellationToken);
        var shop = stored.Identity;
        if (shop.Name != ShopIdentity.Default.Name || await db.Pages.AnyAsync(page => page.Slug != null, cancellationToken))
            return;

        var named = shop with
        {
            Name = Samples.Shop.Name,
            Tagline = shop.Tagline ?? Samples.Shop.Tagline,
            DefaultLink = shop.DefaultLink ?? Samples.Shop.DefaultLink,
            PriceNote = shop.PriceNote ?? Samples.Shop.PriceNote,
        };
        await new ShopStore(db, time).TrySaveAsync(named, stored.Version, _ => { }, cancellationToken);
        await new PageStore(db, time).SaveAsync(id: null, seenVersion: 0, Samples.About, _ => { }, cancellationToken);
    }

    internal static async Task<bool> ExistsAsync(AdminDbContext db, CancellationToken cancellationToken)
    {
        var shop = (await StoredShop.ReadAsync(db, cancellationToken)).Identity;
        var pages = await db.Pages.AsNoTracking().Where(page => page.Slug == Samples.About.Slug).ToListAsync(cancellationToken);
        return IsSample(shop) || pages.Exists(IsSample);
    }

    /// <summary>Call it in a transaction.</summary>
    internal static async Task RemoveAsync(AdminDbContext db, DateTime now, CancellationToken cancellationToken)
    {
        var shop = await ShopStore.LockForEventAsync(db, cancellationToken);
        if (IsSample(shop.Identity))
        {
            shop.Identity = WithoutSamples(shop.Identity);
            shop.Version = ProductVersions.Next(shop.Version);
            db.Outbox.Add(OutgoingEvents.ShopChanged(shop.Identity, shop.Version, now));
        }

        var pages = await db.Pages.ToListAsync(cancellationToken);
        if (pages.Find(IsSample) is { } page)
        {
            page.Change(content: null);
            page.Version = ProductVersions.Next(pages.Max(place => place.Version));
            db.Outbox.Add(OutgoingEvents.PageChanged(shop, page, now));
        }

        await db.SaveChangesAsync(cancellationToken);
    }

    private static bool IsSample(ShopIdentity shop) => WithoutSamples(shop) != shop;
}

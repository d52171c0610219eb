using Admin.Data.Shop;
using ProductPlatform.Catalogue;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Publishing;

namespace Admin.Data.Seeding;

/// <summary>The identity and the text pages of the sample shop.</summary>
public static class SampleShop
{
    public static int PageCount => Samples.Pages.Count;

    /// <summary>Returns the identity with the default for each value that is still that of the sample shop.</summary>
    public static ShopIdentity WithoutSamples(ShopIdentity shop) =>
        shop with
        {
            Name = shop.Name == Samples.Shop.Name ? ShopIdentity.Default.Name : shop.Name,
            Tagline = shop.Tagline == Samples.Shop.Tagline ? null : shop.Tagline,
            DefaultLink = shop.DefaultLink == Samples.Shop.DefaultLink ? null : shop.DefaultLink,
            PriceNote = shop.PriceNote == Samples.Shop.PriceNote ? null : shop.PriceNote,
            Announcement = shop.Announcement == Samples.Shop.Announcement ? null : shop.Announcement,
            OpeningPicture = shop.OpeningPicture == Samples.Shop.OpeningPicture ? null : shop.OpeningPicture,
            OpeningText = shop.OpeningText == Samples.Shop.OpeningText ? null : shop.OpeningText,
            CategoryOrder = shop.CategoryOrder.SequenceEqual(Samples.Shop.CategoryOrder) ? [] : shop.CategoryOrder,
        };

    public static bool IsSample(StoredPage page) => Samples.Pages.Contains(page.Content);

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
            Announcement = shop.Announcement ?? Samples.Shop.Announcement,
            OpeningPicture = shop.OpeningPicture ?? Samples.Shop.OpeningPicture,
            OpeningText = shop.OpeningText ?? Samples.Shop.OpeningText,
            CategoryOrder = shop.CategoryOrder is [] ? Samples.Shop.CategoryOrder : shop.CategoryOrder,
        };
        await new ShopStore(db, time).TrySaveAsync(named, stored.Version, _ => { }, cancellationToken);
        foreach (var page in Samples.Pages)
            await new PageStore(db, time).SaveAsync(id: null, seenVersion: 0, page, _ => { }, cancellationToken);
    }

    internal static async Task<bool> ExistsAsync(AdminDbContext db, CancellationToken cancellationToken)
    {
        var shop = (await StoredShop.ReadAsync(db, cancellationToken)).Identity;
        var slugs = Samples.Pages.Select(page => page.Slug).ToList();
        var pages = await db.Pages.AsNoTracking().Where(page => slugs.Contains(page.Slug!)).ToListAsync(cancellationToken);
        return IsSample(shop) || pages.Exists(IsSample);
    }

    /// <summary>Call it in a transaction.</summary>
    internal static async Task RemoveAsync(AdminDbContext db, DateTime now, CancellationToken cancellationToken)
    {
        var shop = await ShopStore.LockForEventAsync(db, cancellationToken);
        if (IsSample(shop.Identity))
            ShopStore.Change(db, shop, WithoutSamples(shop.Identity), now);

        var pages = await db.Pages.ToListAsync(cancellationToken);
        foreach (var page in pages.FindAll(IsSample))
        {
            page.Change(content: null);
            page.Version = ProductVersions.Next(pages.Max(place => place.Version));
            db.Outbox.Add(OutgoingEvents.PageChanged(page, now));
        }

        await db.SaveChangesAsync(cancellationToken);
    }

    private static bool IsSample(ShopIdentity shop) => WithoutSamples(shop) != shop;
}

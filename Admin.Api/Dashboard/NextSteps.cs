using Admin.Api.Dashboard.Shop;
using Admin.Data.Seeding;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard;

/// <summary>Which of the first steps the owner has finished. Each one checks what visitors see.</summary>
/// <param name="HasPhotos">Null if the user can't add products.</param>
/// <param name="Shop">The address of the shop; null if it is unknown.</param>
internal sealed record NextSteps(
    bool HasRegion,
    bool HasName,
    bool? HasPhotos,
    bool HasContact,
    bool HasPage,
    string? Shop,
    bool HasViewedShop
)
{
    /// <summary>Only the newest products are checked, so that a large catalogue doesn't slow down the overview.</summary>
    private const int CheckedProducts = 200;

    private bool IsFinished => HasRegion && HasName && HasPhotos != false && HasContact && HasPage && (Shop is null || HasViewedShop);

    /// <param name="hasSamples">Whether the shop has sample data, which finishes no step.</param>
    /// <returns>Null if nothing is left, or if the steps aren't for this user.</returns>
    internal static async Task<NextSteps?> FindAsync(HttpContext context, AdminDbContext db, bool hasSamples)
    {
        var state = context.Request.Cookies[Preference.NextStepsCookie];
        if (state == "closed" || !context.User.Can(Permissions.ChangeShop))
            return null;

        var token = context.RequestAborted;
        var stored = (await StoredShop.ReadAsync(db, token)).Identity;
        var shop = hasSamples ? SampleShop.WithoutSamples(stored) : stored;
        var newest = await db.Products.AsNoTracking().OrderByDescending(product => product.Id).Take(CheckedProducts).ToListAsync(token);
        var shown = newest
            .Where(product => !product.IsHidden && !(hasSamples && SampleShop.IsSample(product.Content)))
            .Select(product => product.Content)
            .ToList();
        var offered = shown.FindAll(product => !product.Display.SoldOut);
        var pages = await db
            .Pages.AsNoTracking()
            .Where(page => page.Slug != null)
            .OrderBy(page => page.Id)
            .Take(SampleShop.PageCount + 1)
            .ToListAsync(token);
        var steps = new NextSteps(
            HasRegion: RegionQuestion.IsAnswered(shop),
            HasName: shop.Name != ShopIdentity.Default.Name,
            HasPhotos: context.User.Can(Permissions.AddProducts)
                ? shown.Exists(product => product.Image is not ("" or ProductContent.NoPicture))
                : null,
            HasContact: offered.Count == 0
                ? shop.DefaultLink is not null
                : offered.TrueForAll(product => shop.GetLink(product) is not null),
            HasPage: pages.Exists(page => !SampleShop.IsSample(page)),
            Shop: context.RequestServices.GetRequiredService<IOptions<StorefrontOptions>>().Value.Address,
            HasViewedShop: state is not null
        );
        return steps.IsFinished ? null : steps;
    }
}

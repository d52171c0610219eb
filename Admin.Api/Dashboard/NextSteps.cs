using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard;

/// <summary>What the owner of a new shop still has to do.</summary>
/// <param name="Shop">The address of the shop, until the user has viewed it.</param>
internal sealed record NextSteps(bool NeedsName, bool NeedsPhotos, bool NeedsLegalPage, string? Shop)
{
    /// <param name="hasOwnProducts">Whether the catalogue has products and no samples.</param>
    /// <returns>Null if nothing is left, or if the steps aren't for this user.</returns>
    internal static async Task<NextSteps?> FindAsync(HttpContext context, AdminDbContext db, bool hasOwnProducts)
    {
        var state = context.Request.Cookies[Preference.NextStepsCookie];
        if (state == "closed" || !context.User.Can(Permissions.ChangeShop))
            return null;

        var token = context.RequestAborted;
        var identity = (await StoredShop.ReadAsync(db, token)).Identity;
        var logo = identity.Logo?.Picture;
        var steps = new NextSteps(
            NeedsName: identity.Name == ShopIdentity.Default.Name,
            NeedsPhotos: context.User.Can(Permissions.AddProducts)
                && !hasOwnProducts
                && !await db.Pictures.AnyAsync(picture => picture.Name != logo, token),
            NeedsLegalPage: !await db.Pages.AnyAsync(page => page.Slug != null, token),
            Shop: state is null ? context.RequestServices.GetRequiredService<IOptions<StorefrontOptions>>().Value.Address : null
        );
        return steps is { NeedsName: false, NeedsPhotos: false, NeedsLegalPage: false, Shop: null } ? null : steps;
    }
}

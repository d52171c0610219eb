using ProductPlatform.Catalogue;

namespace Main.Worker.InternalApi;

/// <summary>Returns the highest version of the shop's identity, pages and renames, for the command <c>resync</c> of Admin.Worker.</summary>
internal static class ShopEndpoints
{
    internal static void MapShop(this IEndpointRouteBuilder app) => app.MapGet("/shop/version", GetVersionAsync);

    private static async Task<long> GetVersionAsync(MainDbContext db, CancellationToken cancellationToken)
    {
        var shop = await StoredShop.ReadAsync(db, cancellationToken);
        var pages = await db.Pages.Select(page => page.Version).ToListAsync(cancellationToken);
        return pages.Append(shop.Version).Append(shop.RenamesVersion).Max();
    }
}

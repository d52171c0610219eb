using ProductPlatform.Catalogue;

namespace Main.Worker.InternalApi;

/// <summary>Returns the version of the shop's identity, for the command <c>resync</c> of Admin.Worker.</summary>
internal static class ShopEndpoints
{
    internal static void MapShop(this IEndpointRouteBuilder app) => app.MapGet("/shop/version", GetVersionAsync);

    private static Task<long> GetVersionAsync(MainDbContext db, CancellationToken cancellationToken) =>
        db.Set<StoredShop>().Select(shop => shop.Version).SingleOrDefaultAsync(cancellationToken);
}

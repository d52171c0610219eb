using ProductPlatform.Database.Catalogue;

namespace Main.Worker.InternalApi;

/// <summary>Gives Admin.Worker the versions of the shop's identity, pages and renames.</summary>
internal static class ShopEndpoints
{
    internal static void MapShop(this IEndpointRouteBuilder app)
    {
        app.MapGet("/shop/version", GetHighestAsync);
        app.MapGet("/shop/versions", GetAllAsync);
    }

    private static async Task<long> GetHighestAsync(MainDbContext db, CancellationToken cancellationToken) =>
        (await GetAllAsync(db, cancellationToken)).GetHighest();

    private static Task<ShopVersions> GetAllAsync(MainDbContext db, CancellationToken cancellationToken) =>
        ShopVersions.ReadAsync(db, cancellationToken);
}

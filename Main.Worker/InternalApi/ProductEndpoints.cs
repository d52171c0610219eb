using Main.Data.Products;
using Microsoft.AspNetCore.Http.HttpResults;
using ProductPlatform.Catalogue;

namespace Main.Worker.InternalApi;

/// <summary>Gives Admin the IDs and versions of products, including deleted ones.</summary>
internal static class ProductEndpoints
{
    private const int MaxPage = 10_000;

    internal static void MapProducts(this IEndpointRouteBuilder app)
    {
        app.MapGet("/products", ListAsync);
        app.MapPost("/products/find", FindAsync);
        app.MapGet("/products/changed", ListChangedAsync);
        app.MapGet("/products/published", ListPublishedAsync);
    }

    private static Task<Ok<List<ProductBody>>> ListAsync(
        MainDbContext db,
        CancellationToken cancellationToken,
        int after = 0,
        int limit = MaxPage
    ) =>
        ReadAsync(
            db.Products.Where(product => product.Id > after).OrderBy(product => product.Id).Take(Math.Clamp(limit, 1, MaxPage)),
            cancellationToken
        );

    private static Task<Ok<List<ProductBody>>> FindAsync(List<int> ids, MainDbContext db, CancellationToken cancellationToken) =>
        ReadAsync(db.Products.Where(product => ids.Contains(product.Id)), cancellationToken);

    private static async Task<Ok<List<int>>> ListChangedAsync(
        DateTimeOffset since,
        MainDbContext db,
        CancellationToken cancellationToken
    ) =>
        TypedResults.Ok(
            await db
                .Products.Where(product => product.ChangedAt >= since.UtcDateTime)
                .Select(product => product.Id)
                .ToListAsync(cancellationToken)
        );

    /// <summary>Lists the products that the shop first showed at or after a time, newest first.</summary>
    private static async Task<Ok<List<PublishedBody>>> ListPublishedAsync(
        DateTimeOffset since,
        MainDbContext db,
        CancellationToken cancellationToken
    ) =>
        TypedResults.Ok(
            await db
                .Products.Where(product => product.PublishedAt >= since.UtcDateTime)
                .OrderByDescending(product => product.PublishedAt)
                .ThenByDescending(product => product.Id)
                .Select(product => new PublishedBody(product.Id, product.DeletedAt != null))
                .ToListAsync(cancellationToken)
        );

    private static async Task<Ok<List<ProductBody>>> ReadAsync(IQueryable<Product> products, CancellationToken cancellationToken) =>
        TypedResults.Ok(
            await products
                .AsNoTracking()
                .AsAsyncEnumerable()
                .Select(product => new ProductBody(
                    product.Id,
                    product.Version,
                    product.DeletedAt != null,
                    MemberSet.FindFilled(product.Content).Bits,
                    product.ChangedAt,
                    product.DeletedAt is null ? ContentHash.From(product.GetComparedContent()) : null,
                    product.IsFromAdmin
                ))
                .ToListAsync(cancellationToken)
        );

    private sealed record PublishedBody(int Id, bool Deleted);

    /// <param name="Members">The bits of the members that have a value.</param>
    private sealed record ProductBody(int Id, long Version, bool Deleted, long Members, DateTime ChangedAt, string? Hash, bool IsFromAdmin);
}

using Microsoft.AspNetCore.Http.HttpResults;
using ProductPlatform.Catalogue;

namespace Main.Worker.InternalApi;

/// <summary>Returns the IDs and versions of all products, including deleted ones, for the command <c>resync</c> of Admin.Worker.</summary>
internal static class ProductEndpoints
{
    private const int MaxPage = 10_000;

    internal static void MapProducts(this IEndpointRouteBuilder app) => app.MapGet("/products", ListAsync);

    private static async Task<Ok<List<ProductBody>>> ListAsync(
        MainDbContext db,
        CancellationToken cancellationToken,
        long after = 0,
        int limit = MaxPage
    ) =>
        TypedResults.Ok(
            await db
                .Products.AsNoTracking()
                .Where(product => product.Id > after)
                .OrderBy(product => product.Id)
                .Take(Math.Clamp(limit, 1, MaxPage))
                .AsAsyncEnumerable()
                .Select(product => new ProductBody(
                    product.Id,
                    product.Version,
                    product.DeletedAt != null,
                    MemberSet.FindFilled(product.Content).Bits
                ))
                .ToListAsync(cancellationToken)
        );

    /// <param name="Members">The bits of the members that have a value.</param>
    private sealed record ProductBody(int Id, long Version, bool Deleted, long Members)
    {
        // Admin.Worker of earlier releases reads these instead of the members.
        public bool HasDetails => new MemberSet(Members).Overlaps(MemberSet.First);

        public bool HasDisplay => new MemberSet(Members).Overlaps(MemberSet.Display);
    }
}

using System.ComponentModel.DataAnnotations;
using Microsoft.AspNetCore.Http.HttpResults;
using ProductPlatform.Web.Versioned;

namespace Admin.Api.V2;

/// <param name="Likes">All likes of the product, with its initial ones.</param>
internal sealed record LikeTotalResponse(int ProductId, ulong Likes);

internal static class LikeEndpoints
{
    private const int MaxLimit = 5000;

    internal static void Map(RouteGroupBuilder api) =>
        api.MapGetAndHead("/likes", ListAsync)
            .WithName("listLikeTotals")
            .WithSummary("List the totals of likes")
            .WithDescription(
                "Has each product, also a hidden one, ordered by ID. A like isn't a change of its product, so read this list again to follow the totals."
            )
            .ProducesValidationProblem();

    private static async Task<Ok<Page<LikeTotalResponse>>> ListAsync(
        AdminDbContext db,
        Cursor<int>? after,
        [Range(1, MaxLimit)] int limit = Paging.DefaultLimit,
        CancellationToken cancellationToken = default
    )
    {
        var lastId = after?.Position ?? 0;
        var totals = await db
            .Products.Where(product => product.Id > lastId)
            .OrderBy(product => product.Id)
            .Select(product => new LikeTotalResponse(product.Id, product.Likes))
            .Take(limit + 1)
            .ToListAsync(cancellationToken);
        return TypedResults.Ok(totals.ToPage(limit, total => total, total => total.ProductId));
    }
}

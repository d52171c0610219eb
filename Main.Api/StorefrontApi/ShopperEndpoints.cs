using System.ComponentModel.DataAnnotations;
using System.Security.Cryptography;
using System.Text;
using Main.Api.Catalogue;
using Microsoft.AspNetCore.Http.HttpResults;
using ProductPlatform.Web.Versioned;

namespace Main.Api.StorefrontApi;

/// <summary>The likes of another site's users. The site's server names each user with a reference of its choice.</summary>
internal static class ShopperEndpoints
{
    private const int MaxReferenceLength = 200;

    internal static void Map(RouteGroupBuilder api)
    {
        var likes = api.MapGroup("/shoppers/{reference}/likes")
            .WithTags("Shoppers")
            .DecodeRouteValue("reference")
            .RequireApiKey()
            .ProducesValidationProblem();
        likes
            .MapGetAndHead("/", ListAsync)
            .WithName("listShopperLikes")
            .WithSummary("List the products that a shopper likes")
            .WithDescription("The latest like comes first.");
        likes.MapPut("/{id:int}", LikeAsync).WithName("addShopperLike").WithSummary("Add a shopper's like").ProducesProblem(404);
        likes.MapDelete("/{id:int}", UnlikeAsync).WithName("removeShopperLike").WithSummary("Remove a shopper's like");
    }

    private static async Task<Ok<Page<ProductResponse>>> ListAsync(
        [Text(MaxReferenceLength)] string reference,
        HttpRequest request,
        MainDbContext db,
        CurrentShop shop,
        Cursor<long>? after,
        [Range(1, Paging.MaxLimit)] int limit = Paging.DefaultLimit,
        CancellationToken cancellationToken = default
    )
    {
        var shopper = GetId(reference);
        var lastId = after?.Position ?? long.MaxValue;
        var likes = await db
            .Likes.AsNoTracking()
            .Where(like => like.VisitorId == shopper && like.Id < lastId)
            .Where(like => db.Products.Any(product => product.Id == like.ProductId && product.DeletedAt == null))
            .OrderByDescending(like => like.Id)
            .Take(limit + 1)
            .ToListAsync(cancellationToken);
        var (ids, next) = likes.ToPage(limit, like => like.ProductId, like => like.Id);
        var items = await Item.ReadAsync(db, ids, cancellationToken);
        var identity = await shop.GetIdentityAsync();
        return TypedResults.Ok(new Page<ProductResponse>(ProductResponse.From(items, identity, request), next));
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> LikeAsync(
        [Text(MaxReferenceLength)] string reference,
        int id,
        LikeStore likes,
        CancellationToken cancellationToken
    )
    {
        var result = await likes.LikeAsync(id, GetId(reference), cancellationToken);
        return result.Outcome == LikeOutcome.UnknownProduct ? CatalogueEndpoints.ProductNotFound() : TypedResults.NoContent();
    }

    private static async Task<NoContent> UnlikeAsync(
        [Text(MaxReferenceLength)] string reference,
        int id,
        LikeStore likes,
        CancellationToken cancellationToken
    )
    {
        await likes.UnlikeAsync(id, GetId(reference), cancellationToken);
        return TypedResults.NoContent();
    }

    /// <summary>
    /// A shopper is stored like a visitor, whose ID is the hash of a cookie. The first byte never occurs in UTF-8, so no cookie results in
    /// the ID of a shopper.
    /// </summary>
    private static Guid GetId(string reference) => new(SHA256.HashData([0xFF, .. Encoding.UTF8.GetBytes(reference)]).AsSpan(..16));
}

using Admin.Api.Dashboard.SignIn;

namespace Admin.Api.Dashboard.Likes;

/// <summary>The current like counts of products. Open pages request them every few seconds.</summary>
internal static class LiveLikes
{
    internal const int MaxProducts = 500;

    internal static void MapLiveLikes(this IEndpointRouteBuilder app) =>
        app.MapGet(Addresses.Root + "/likes/live", ReadAsync).RequireAuthorization(Permissions.ViewProducts).ExcludeFromDescription();

    [BackgroundRequest]
    private static async Task<IResult> ReadAsync(
        [FromQuery] int[] id,
        HttpContext context,
        AdminDbContext db,
        LikeStreams streams,
        CancellationToken cancellationToken
    )
    {
        if (id.Length > MaxProducts)
        {
            return TypedResults.StatusCode(StatusCodes.Status400BadRequest);
        }

        return AsksForStream(context.Request)
            ? streams.Open(context, id)
            : TypedResults.Ok(await ReadCountsAsync(db, id, cancellationToken));
    }

    internal static Task<Dictionary<int, ulong>> ReadCountsAsync(AdminDbContext db, int[] ids, CancellationToken cancellationToken) =>
        db
            .Products.Where(product => ids.Contains(product.Id))
            .Select(product => new { product.Id, product.Likes })
            .ToDictionaryAsync(product => product.Id, product => product.Likes, cancellationToken);

    private static bool AsksForStream(HttpRequest request) =>
        request
            .GetTypedHeaders()
            .Accept.Any(type => type.MediaType.Equals("text/event-stream", StringComparison.OrdinalIgnoreCase) && type.Quality is not 0);
}

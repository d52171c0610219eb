using Main.Api.Http;
using Main.Api.Likes;
using Main.Api.PythonPair.Users;

namespace Main.Api.PythonPair.Likes;

internal static class LikeEndpoints
{
    private static readonly ProblemResponse AlreadyLiked = ApiErrors.Create(
        StatusCodes.Status400BadRequest,
        "You already liked this product."
    );

    internal static void AddLikes(this WebApplicationBuilder builder) => builder.Services.AddScoped<LikeService>();

    // The body is not read, so its size is not limited.
    internal static void MapLikes(this IEndpointRouteBuilder app) =>
        app.MapPost("/flask/api/products/{id}/like", LikeAsync)
            .WithName("likeProduct")
            .WithTags("Likes")
            .WithSummary("Like a product as a random user")
            .WithDescription("Admin picks the user, so a repeated request can add another like.")
            .Produces<LikeBody>()
            .Produces<ApiError>(400, CompactJson.ProblemMediaType)
            .Produces<ApiError>(404, CompactJson.ProblemMediaType)
            .Produces<ApiError>(429, CompactJson.ProblemMediaType)
            .Produces<ApiError>(503, CompactJson.ProblemMediaType)
            .DescribeRetryAfter(429, 503)
            .DescribeExample(200, new LikeBody("success"))
            .DescribeExample(400, AlreadyLiked)
            .RequireRateLimiting(LikeLimits.Api)
            .WithMetadata(new DisableRequestSizeLimitAttribute());

    private static async Task<IResult> LikeAsync(
        string id,
        HttpResponse response,
        LikeService likes,
        IOptions<AdminUsersOptions> options,
        CancellationToken cancellationToken
    )
    {
        var outcome = int.TryParse(id, NumberStyles.None, CultureInfo.InvariantCulture, out var productId)
            ? await likes.LikeAsync(productId, cancellationToken)
            : LikeOutcome.UnknownProduct;
        if (outcome == LikeOutcome.NoUserAvailable)
            options.Value.SetRetryAfter(response);
        return outcome switch
        {
            LikeOutcome.Liked => new CompactJsonResult<LikeBody>(new LikeBody("success")),
            LikeOutcome.AlreadyLiked => AlreadyLiked,
            LikeOutcome.NoUserAvailable => ApiErrors.Create(
                StatusCodes.Status503ServiceUnavailable,
                "No user is available. Try again later."
            ),
            _ => ApiErrors.Create(StatusCodes.Status404NotFound, "Product not found"),
        };
    }

    private sealed record LikeBody(string Message);
}

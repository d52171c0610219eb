using ProductPlatform.ServiceDefaults.InternalApi;

namespace Admin.Api.PythonPair.Users;

internal static class UserEndpoints
{
    private const int MaxBatchSize = 1000;

    internal static void MapUsers(this WebApplication app)
    {
        app.MapGetAndHead("/api/user", PickAsync)
            .WithName("pickUser")
            .WithTags("Users")
            .WithSummary("Get a random user")
            .ProducesExample(200, new UserBody(7))
            .Produces<ErrorBody>(StatusCodes.Status404NotFound);

        // Main gets several random users at once from this route.
        app.MapInternal().MapGet("/users", PickManyAsync).ExcludeFromDescription();
    }

    private static async Task<IResult> PickAsync(AdminDbContext db, CancellationToken cancellationToken) =>
        await RandomUsers.PickAsync(db, 1, cancellationToken) is [var id]
            ? new CompactJsonResult<UserBody>(new UserBody(id))
            : new ApiError(StatusCodes.Status404NotFound, "No users available", Key: "error");

    private static async Task<IResult> PickManyAsync(HttpContext context, AdminDbContext db, int count = 1) =>
        TypedResults.Ok(new UsersBody(await RandomUsers.PickAsync(db, Math.Clamp(count, 1, MaxBatchSize), context.RequestAborted)));

    private sealed record UserBody(int Id);

    private sealed record UsersBody(List<int> Ids);
}

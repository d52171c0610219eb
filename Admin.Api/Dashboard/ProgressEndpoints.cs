using Admin.Api.Dashboard.SignIn;
using Admin.Data.Actions;
using Microsoft.AspNetCore.Http.HttpResults;
using ProductPlatform.Messaging.Connection;

namespace Admin.Api.Dashboard;

/// <summary>Tells a page how far its form is saved, and then how many changes are still on their way to the shop.</summary>
internal static class ProgressEndpoints
{
    internal static RouteGroupBuilder MapProgress(this IEndpointRouteBuilder app)
    {
        var progress = app.MapGroup(Addresses.Root + "/progress").ExcludeFromDescription();
        progress.MapGet("/form", ReadFormAsync);
        progress.MapGet("/shop", ReadShopAsync);
        return progress;
    }

    /// <param name="id">The value of the form's field <c>action-id</c>.</param>
    [BackgroundRequest]
    private static async Task<Results<Ok<ActionProgress>, NoContent>> ReadFormAsync(
        [FromQuery] string? id,
        ClaimsPrincipal user,
        AdminDbContext db,
        CancellationToken cancellationToken
    ) =>
        await db.FindProgressAsync(ActionKey.IdentifyForm(user.Id(), id ?? ""), cancellationToken) is { } progress
            ? TypedResults.Ok(progress)
            : TypedResults.NoContent();

    /// <summary>Has no content while the broker doesn't answer. The overview reports that.</summary>
    [BackgroundRequest]
    private static async Task<Results<Ok<long>, NoContent>> ReadShopAsync(
        AdminDbContext db,
        QueueDepth queues,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return TypedResults.Ok(await ShopBacklog.CountAsync(db, queues, cancellationToken));
        }
        catch (BrokerUnavailableException)
        {
            return TypedResults.NoContent();
        }
    }
}

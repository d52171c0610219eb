using Admin.Api.Dashboard.SignIn;
using Admin.Data.Actions;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc.ViewFeatures;
using ProductPlatform.Messaging.Connection;

namespace Admin.Api.Dashboard;

/// <summary>Tells a page how far its form is saved, and then how many changes are still on their way to the shop.</summary>
internal static class ProgressEndpoints
{
    internal static RouteGroupBuilder MapProgress(this IEndpointRouteBuilder app)
    {
        var progress = app.MapGroup(Addresses.Root + "/progress").ExcludeFromDescription();
        progress.MapGet("/form", ReadFormAsync);
        progress.MapGet("/result", ShowResultAsync);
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

    /// <summary>Leads to the page and the messages that the user has missed by leaving a form while it was saved.</summary>
    private static async Task<RedirectHttpResult> ShowResultAsync(
        [FromQuery] string? id,
        HttpContext context,
        AdminDbContext db,
        ITempDataDictionaryFactory cookies,
        CancellationToken cancellationToken
    )
    {
        var result = await db.FindResultAsync<FormResult>(ActionKey.IdentifyForm(context.User.Id(), id ?? ""), cancellationToken);
        if (result is not { Json: null, KeepsMethod: false })
            return TypedResults.LocalRedirect(Addresses.Root);

        var messages = cookies.GetTempData(context);
        messages.Replace([.. messages.Peek().Union(result.Messages)]);
        messages.Save();
        return TypedResults.Redirect(result.Location);
    }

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

using Admin.Data.Sending;
using Microsoft.EntityFrameworkCore;

namespace Admin.Worker;

/// <summary>Tells <c>productplatform status</c> what the shop doesn't send.</summary>
internal static class SendingEndpoint
{
    internal static void MapSending(this IEndpointRouteBuilder app) => app.MapGet("/sending", GetAsync);

    private static async Task<SendingState> GetAsync(AdminDbContext db, CancellationToken cancellationToken) =>
        new(await SendingHold.ExistsAsync(db, cancellationToken), await db.Webhooks.CountAsync(row => row.IsPaused, cancellationToken));

    private sealed record SendingState(bool IsHeld, int PausedWebhooks);
}

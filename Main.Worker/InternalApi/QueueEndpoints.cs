using ProductPlatform.Messaging.Receiving;

namespace Main.Worker.InternalApi;

/// <summary>Tells the dashboard's overview which messages Main can't apply.</summary>
internal static class QueueEndpoints
{
    internal static void MapQueues(this IEndpointRouteBuilder app) => app.MapGet("/queues/stuck", ListStuckAsync);

    /// <summary>Prefers what this replica holds, because the cause can be that the database doesn't work.</summary>
    private static async Task<List<StuckMessage>> ListStuckAsync(
        QueueAges ages,
        MainDbContext db,
        TimeProvider time,
        CancellationToken cancellationToken
    ) => ages.FindStuck() is [_, ..] own ? own : await StuckMessage.ReadAsync(db, time, cancellationToken);
}

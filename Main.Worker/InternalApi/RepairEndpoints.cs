using Microsoft.AspNetCore.Http.HttpResults;
using ProductPlatform.Database.Transactions;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Receiving;

namespace Main.Worker.InternalApi;

/// <summary>Lets the regular comparison of Admin.Worker notice a restore, and deliver lost events.</summary>
internal static class RepairEndpoints
{
    /// <summary>A locked product must not delay the others. The caller tries again.</summary>
    private static readonly TransactionOptions SingleAttempt = new() { LockTimeout = TimeSpan.FromSeconds(1), Retry = false };

    internal static void MapRepairs(this IEndpointRouteBuilder app)
    {
        app.MapPost("/position", GetPositionAsync);
        app.MapPost("/events", ApplyAsync);
    }

    private static async Task<MainPosition> GetPositionAsync(
        MainPosition? previous,
        MainDbContext db,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var like = await db.Likes.AsNoTracking().OrderByDescending(row => row.Id).FirstOrDefaultAsync(cancellationToken);
        var applied = await db.Set<InboxMessage>()
            .AsNoTracking()
            .OrderByDescending(row => row.ReceivedAt)
            .FirstOrDefaultAsync(cancellationToken);
        var current = new MainPosition(time.GetUtcNow().UtcDateTime, like?.Id ?? 0, like?.MessageId, applied?.MessageId);
        return current with { FollowsPrevious = previous is not null && await HasLikeAsync(previous) && await HasMessageAsync(previous) };

        async Task<bool> HasLikeAsync(MainPosition position) =>
            position.LikeId == 0
            || (position.LikeId == current.LikeId && position.LikeMessage == current.LikeMessage)
            || await db.Likes.AnyAsync(row => row.Id == position.LikeId && row.MessageId == position.LikeMessage, cancellationToken)
            || await db.RemovedLikes.AnyAsync(row => row.Id == position.LikeId && row.MessageId == position.LikeMessage, cancellationToken);

        async Task<bool> HasMessageAsync(MainPosition position) =>
            position.AppliedMessage is not { } id
            || id == current.AppliedMessage
            || await db.Set<InboxMessage>().AnyAsync(row => row.MessageId == id, cancellationToken);
    }

    /// <summary>Applies all events or none, with the handlers of their queues. These ignore an outdated version.</summary>
    private static async Task<Results<NoContent, Conflict<RepairRefusal>>> ApplyAsync(
        List<RepeatedEvent> events,
        MainDbContext db,
        IServiceProvider services,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await db.InTransactionAsync(
                async token =>
                {
                    await HandleAsync<ProductEvent>(token);
                    await HandleAsync<ShopChanged>(token);
                    await HandleAsync<PageMessage>(token);

                    // Advances the position, so that a restore to a time before this repair is noticed.
                    db.Add(new InboxMessage(Guid.CreateVersion7(), time.GetUtcNow().UtcDateTime));
                    return await db.SaveChangesAsync(token);
                },
                cancellationToken,
                SingleAttempt
            );
            return TypedResults.NoContent();
        }
        catch (Exception exception)
            when (exception is InvalidMessageException or DbUpdateConcurrencyException || DatabaseFailure.MayAffectOnlySomeRows(exception))
        {
            return TypedResults.Conflict(RepairRefusal.From(exception));
        }

        async Task HandleAsync<TEvent>(CancellationToken token)
            where TEvent : class, IIncomingEvent<TEvent>
        {
            if (events.Select(repeated => repeated.ReadAs<TEvent>()).OfType<TEvent>().ToList() is not [_, ..] batch)
                return;

            await services.GetRequiredService<IBatchHandler<MainDbContext, TEvent>>().HandleAsync(db, batch, token);
            await db.SaveChangesAsync(token);
        }
    }
}

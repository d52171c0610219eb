using System.Data;
using Main.Data.Likes;
using Microsoft.AspNetCore.Http.HttpResults;
using ProductPlatform.Database.Transactions;

namespace Main.Worker.InternalApi;

/// <summary>Gives Admin.Worker the likes, without their users and visitors, and the totals.</summary>
internal static class LikeEndpoints
{
    private const int MaxPage = 10_000;

    private static readonly TransactionOptions Snapshot = new() { Isolation = IsolationLevel.RepeatableRead, Retry = false };

    internal static void MapLikes(this IEndpointRouteBuilder app)
    {
        app.MapGet("/likes", ListAsync);
        app.MapGet("/likes/removed", ListRemovedAsync);
        app.MapGet("/likes/totals", ListTotalsAsync);
        app.MapPost("/likes/totals/{product:int}/recount", RecountAsync);
    }

    /// <param name="firstProduct">With <paramref name="lastProduct"/>, a range of product IDs, ends included.</param>
    /// <param name="removed">Whether to include removed likes. A caller that doesn't know removals would count them as likes.</param>
    private static async Task<Ok<List<LikeBody>>> ListAsync(
        MainDbContext db,
        CancellationToken cancellationToken,
        long after = 0,
        int limit = MaxPage,
        int? product = null,
        int firstProduct = 0,
        int lastProduct = int.MaxValue,
        bool removed = false
    )
    {
        limit = Math.Clamp(limit, 1, MaxPage);

        // If an event is not in the outbox, the broker has confirmed it.
        var likes = db
            .Likes.Where(like => like.Id > after && (product == null || like.ProductId == product))
            .Where(like => like.ProductId >= firstProduct && like.ProductId <= lastProduct)
            .OrderBy(like => like.Id)
            .Take(limit)
            .Select(like => new LikeBody(
                like.Id,
                like.ProductId,
                like.MessageId,
                db.Outbox.Any(message => message.MessageId == like.MessageId),
                null
            ));
        var removedLikes = SelectPage(
            db,
            db.RemovedLikes.Where(like => removed && (product == null || like.ProductId == product))
                .Where(like => like.ProductId >= firstProduct && like.ProductId <= lastProduct),
            after,
            limit
        );

        // In a snapshot, a like that is removed meanwhile is in exactly one of the tables.
        var both = await db.InTransactionAsync<List<LikeBody>>(
            async token => [.. await likes.ToListAsync(token), .. await removedLikes.ToListAsync(token)],
            cancellationToken,
            Snapshot
        );
        return TypedResults.Ok(both.OrderBy(like => like.Id).Take(limit).ToList());
    }

    /// <param name="since">The earliest time of a removal.</param>
    private static async Task<Ok<List<LikeBody>>> ListRemovedAsync(
        MainDbContext db,
        DateTimeOffset since,
        CancellationToken cancellationToken,
        long after = 0,
        int limit = MaxPage
    ) =>
        TypedResults.Ok(
            await SelectPage(db, RemovedLike.Since(db, since.UtcDateTime), after, Math.Clamp(limit, 1, MaxPage))
                .ToListAsync(cancellationToken)
        );

    private static IQueryable<LikeBody> SelectPage(MainDbContext db, IQueryable<RemovedLike> likes, long after, int limit) =>
        likes
            .Where(like => like.Id > after)
            .OrderBy(like => like.Id)
            .Take(limit)
            .Select(like => new LikeBody(
                like.Id,
                like.ProductId,
                like.MessageId,
                db.Outbox.Any(message => message.MessageId == like.MessageId),
                new RemovalBody(like.RemovalId, db.Outbox.Any(message => message.MessageId == like.RemovalId))
            ));

    private static async Task<Ok<List<ProductTotal>>> ListTotalsAsync(
        MainDbContext db,
        CancellationToken cancellationToken,
        int after = 0,
        int limit = MaxPage
    ) => TypedResults.Ok(await ProductTotals.CompareAsync(db, after, Math.Clamp(limit, 1, MaxPage), cancellationToken));

    private static async Task<NoContent> RecountAsync(int product, MainDbContext db, CancellationToken cancellationToken)
    {
        await ProductTotals.RecountAsync(db, product, cancellationToken);
        return TypedResults.NoContent();
    }

    /// <param name="MessageId">The message ID of its event; null for an imported like, which has no event.</param>
    /// <param name="Waiting">Whether the event still waits to be published.</param>
    private sealed record LikeBody(long Id, int ProductId, Guid? MessageId, bool Waiting, RemovalBody? Removal);

    private sealed record RemovalBody(Guid MessageId, bool Waiting);
}

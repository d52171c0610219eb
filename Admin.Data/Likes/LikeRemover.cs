using ProductPlatform.Messaging.Connection;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Receiving;

namespace Admin.Data.Likes;

/// <summary>
/// Subtracts removed likes from the counts and the charts. If a removal arrives before its like, it adds the like's message ID to the inbox
/// instead. The like is then a duplicate, for a worker of any version.
/// </summary>
public sealed class LikeRemover(IOptions<MessagingOptions> options, TimeProvider time) : IBatchHandler<AdminDbContext, ProductUnliked>
{
    private readonly InboxHorizon _horizon = new(options.Value, time);

    public async Task HandleAsync(AdminDbContext db, IReadOnlyList<ProductUnliked> events, CancellationToken cancellationToken)
    {
        if (events.Count == 0)
            return;

        // Read the inbox after taking the locks. A transaction that counts one of the likes has then either committed, or it will fail to
        // insert the message ID and find the duplicate when it is repeated.
        var counts = await LockedCounts.LockAsync(db, events.Select(removal => removal.ProductId), cancellationToken);
        var likes = events.Select(removal => removal.Like).ToList();
        var received = await db.Set<InboxMessage>()
            .AsNoTracking()
            .Where(row => likes.Contains(row.MessageId))
            .ToDictionaryAsync(row => row.MessageId, row => row.ReceivedAt, cancellationToken);

        Dictionary<int, int> differences = [];
        List<(int Product, DateTime Start)> periods = [];
        foreach (var (product, like) in events.DistinctBy(removal => removal.Like))
        {
            var isInInbox = received.TryGetValue(like, out var receivedAt);
            var remaining = counts.Find(product) + differences.GetValueOrDefault(product);

            // An old like counts as applied. It isn't added to the inbox: if it does arrive later, it makes up for the subtraction.
            if (remaining > 0 && (isInInbox || _horizon.IsOld(like)))
            {
                differences[product] = differences.GetValueOrDefault(product) - 1;
                if ((_horizon.IsOld(like) ? MessageIds.GetTime(like) : receivedAt) is { } countedAt)
                    periods.Add((product, LikePeriod.GetStart(countedAt)));
            }
            else if (!isInInbox)
            {
                db.Add(new InboxMessage(like, time.GetUtcNow().UtcDateTime));
            }
        }

        await SubtractFromPeriodsAsync(db, periods, cancellationToken);
        await counts.AddAsync(differences, cancellationToken);
    }

    /// <summary>Subtracts each like from the period that counted it. A like from the last moments of a period can be in the next one.</summary>
    private static async Task SubtractFromPeriodsAsync(
        AdminDbContext db,
        List<(int Product, DateTime Start)> likes,
        CancellationToken cancellationToken
    )
    {
        var products = likes.Select(like => like.Product).Distinct().ToList();
        var starts = likes.SelectMany(like => new[] { like.Start, like.Start + LikePeriod.Length }).Distinct().ToList();
        var periods = await db
            .LikePeriods.Where(period => products.Contains(period.ProductId) && starts.Contains(period.Start) && period.Likes > 0)
            .ToDictionaryAsync(period => (period.ProductId, period.Start), cancellationToken);
        foreach (var (product, start) in likes)
        {
            if (
                !periods.TryGetValue((product, start), out var period)
                && !periods.TryGetValue((product, start + LikePeriod.Length), out period)
            )
            {
                continue;
            }

            period.Likes--;
            if (period.Likes == 0)
            {
                db.Remove(period);
                periods.Remove((product, period.Start));
            }
        }
    }
}

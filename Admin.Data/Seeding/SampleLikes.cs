using Admin.Data.Likes;
using Admin.Data.Shop;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Publishing;

namespace Admin.Data.Seeding;

/// <summary>
/// Invented likes for the sample products. Admin counts them, and an event makes Main store as many, so <c>reconcile</c> finds no
/// difference. They belong to no user, so each user can still like each product. Call the methods in a transaction.
/// </summary>
internal static class SampleLikes
{
    /// <param name="products">Products that have just been created, by their IDs.</param>
    internal static async Task AddAsync(
        AdminDbContext db,
        Dictionary<int, SampleProduct> products,
        DateTime now,
        CancellationToken cancellationToken
    )
    {
        var random = new Random(Seed: 1);
        var latest = LikePeriod.GetStart(now).AddHours(-1);
        List<LikePeriod> periods = [];
        foreach (var age in Enumerable.Range(0, SampleVisits.Days))
        {
            var start = latest.AddDays(-age);
            var interest = SampleVisits.GetInterest(DateOnly.FromDateTime(start), age);
            foreach (var (id, sample) in products)
            {
                if (random.Draw(interest * sample.Views * sample.LikesPerView) is > 0 and var likes)
                {
                    periods.Add(
                        new LikePeriod
                        {
                            ProductId = id,
                            Start = start,
                            Likes = (ulong)likes,
                            IsSample = true,
                        }
                    );
                }
            }
        }

        db.AddRange(periods);
        var counts = periods
            .GroupBy(period => period.ProductId, (id, same) => new SampleLikeCount(id, same.Sum(period => (int)period.Likes)))
            .ToList();
        await ApplyAsync(db, counts, counts, now, cancellationToken);
    }

    /// <summary>Removes the likes in both services, also from deleted products, which can be restored.</summary>
    internal static async Task RemoveAsync(AdminDbContext db, DateTime now, CancellationToken cancellationToken)
    {
        // The lock makes a second removal wait, which would otherwise subtract the same likes.
        await ShopStore.LockForEventAsync(db, cancellationToken);
        var periods = db.LikePeriods.Where(period => period.IsSample);
        var differences = await periods
            .GroupBy(period => period.ProductId)
            .Select(same => new SampleLikeCount(same.Key, -same.Sum(period => (int)period.Likes)))
            .ToListAsync(cancellationToken);
        await ApplyAsync(db, differences, differences.ConvertAll(count => count with { Likes = 0 }), now, cancellationToken);
        await periods.ExecuteDeleteAsync(cancellationToken);
    }

    private static async Task ApplyAsync(
        AdminDbContext db,
        List<SampleLikeCount> differences,
        List<SampleLikeCount> results,
        DateTime now,
        CancellationToken cancellationToken
    )
    {
        if (differences.Count == 0)
            return;

        var shop = await ShopStore.LockForEventAsync(db, cancellationToken);
        var counts = await LockedCounts.LockAsync(db, differences.Select(count => count.Id), cancellationToken);
        var bounded = differences.ToDictionary(count => count.Id, count => (int)Math.Max(count.Likes, -(counts.Find(count.Id) ?? 0)));
        await counts.AddAsync(bounded, cancellationToken);

        // Main applies the events of a batch in the order of their versions.
        shop.Version = ProductVersions.Next(shop.Version);
        db.Outbox.Add(OutgoingEvents.SampleLikesChanged(shop, results, now));
        await db.SaveChangesAsync(cancellationToken);
    }
}

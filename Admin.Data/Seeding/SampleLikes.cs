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

    /// <summary>Removes the likes from the existing products. A deleted product keeps them in both services, in case it is restored.</summary>
    internal static async Task RemoveAsync(AdminDbContext db, DateTime now, CancellationToken cancellationToken)
    {
        // The lock makes a second removal wait, which would otherwise subtract the same likes.
        await ShopStore.LockForEventAsync(db, cancellationToken);
        var periods = db.LikePeriods.Where(period => period.IsSample);
        var differences = await periods
            .Where(period => db.Products.Any(product => product.Id == period.ProductId))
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
        foreach (var (id, difference) in differences.OrderBy(count => count.Id))
        {
            await db.Database.ExecuteSqlAsync(
                $"UPDATE product SET likes = GREATEST(CAST(likes AS SIGNED) + {difference}, CAST(initial_likes AS SIGNED)) WHERE id = {id}",
                cancellationToken
            );
        }

        // Main applies the events of a batch in the order of their versions.
        shop.Version = ProductVersions.Next(shop.Version);
        db.Outbox.Add(OutgoingEvents.SampleLikesChanged(shop, results, now));
        await db.SaveChangesAsync(cancellationToken);
        await db.CountChangeAsync(cancellationToken);
    }
}

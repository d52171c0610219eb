using Admin.Data.Insights;

namespace Admin.Data.Seeding;

/// <summary>A month of invented views, clicks and searches for the sample products.</summary>
internal static class SampleVisits
{
    private const int Days = DayRange.DefaultLength;

    private static readonly (string Text, bool Found, int MaxPerDay)[] Searches =
    [
        ("mug", true, 6),
        ("lamp", true, 4),
        ("headphones", true, 3),
        ("teapot", true, 2),
        ("gift card", false, 4),
        ("espresso cup", false, 3),
        ("bookshelf", false, 2),
        ("ukulele", false, 1),
    ];

    internal static Task<bool> ExistAsync(AdminDbContext db, CancellationToken cancellationToken) =>
        db.Searches.AnyAsync(row => row.IsSample, cancellationToken);

    /// <summary>Adds the visits unless they exist.</summary>
    internal static async Task AddAsync(AdminDbContext db, DateOnly today, CancellationToken cancellationToken)
    {
        if (await ExistAsync(db, cancellationToken))
            return;

        var images = Samples.Products.Select(sample => sample.Image).ToList();
        var products = await db
            .Products.WithSkus(Samples.Products.Select(sample => sample.Sku))
            .Where(product => images.Contains(product.Image))
            .OrderBy(product => product.Id)
            .Select(product => product.Id)
            .ToListAsync(cancellationToken);
        var random = new Random(Seed: 1);
        foreach (var age in Enumerable.Range(0, Days))
        {
            var day = today.AddDays(-age);
            // Interest grows during the month, and is higher at weekends.
            var interest = (1.5 - (double)age / Days) * (day.DayOfWeek is DayOfWeek.Saturday or DayOfWeek.Sunday ? 1.4 : 1);
            foreach (var (rank, product) in products.Index())
            {
                var views = 1 + (int)(interest * random.Next(20, 45) / (1 + rank * 5 % products.Count));
                var clickRate = 0.03 + rank % 4 * 0.04;
                var clicks = Enumerable.Range(0, views).Count(_ => random.NextDouble() < clickRate);
                db.Add(
                    new ProductVisits
                    {
                        Day = day,
                        ProductId = product,
                        IsSample = true,
                        Views = views,
                        Clicks = clicks,
                    }
                );
            }

            foreach (var (text, found, maxPerDay) in Searches)
            {
                if (random.Next(maxPerDay + 1) is > 0 and var count)
                {
                    db.Add(
                        new SearchCount
                        {
                            Day = day,
                            Text = text,
                            Found = found,
                            IsSample = true,
                            Searches = count,
                        }
                    );
                }
            }
        }

        await db.SaveChangesAsync(cancellationToken);
    }

    /// <returns>Whether there were any.</returns>
    internal static async Task<bool> RemoveAsync(AdminDbContext db, CancellationToken cancellationToken)
    {
        // The searches go last, because they show whether samples exist.
        await db.ProductVisits.Where(row => row.IsSample).ExecuteDeleteAsync(cancellationToken);
        return await db.Searches.Where(row => row.IsSample).ExecuteDeleteAsync(cancellationToken) > 0;
    }
}

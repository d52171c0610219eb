using Admin.Data.Insights;

namespace Admin.Data.Seeding;

/// <summary>Invented views, clicks, searches and arrivals for the sample products.</summary>
internal static class SampleVisits
{
    /// <summary>Insights compares its default period with the one before, unless the counting began on the first of these days.</summary>
    internal const int Days = 2 * DayRange.DefaultLength + 1;

    private static readonly (string Text, bool Found, double PerDay)[] Searches =
    [
        ("mug", true, 3),
        ("lamp", true, 2),
        ("headphones", true, 1.5),
        ("teapot", true, 1),
        ("gift card", false, 2),
        ("espresso cup", false, 1.2),
        ("bookshelf", false, 0.8),
        ("ukulele", false, 0.5),
    ];

    private static readonly (string Source, double PerDay)[] Sources =
    [
        ("instagram.com", 19),
        ("", 13),
        ("google.com", 9),
        ("pinterest.com", 5),
        ("market.example", 2),
    ];

    internal static Task<bool> ExistAsync(AdminDbContext db, CancellationToken cancellationToken) =>
        db.Searches.AnyAsync(row => row.IsSample, cancellationToken);

    /// <summary>Returns how busy a day is, compared with an average one. Interest grows, and is higher at weekends.</summary>
    internal static double GetInterest(DateOnly day, int age) =>
        (1.3 - 0.7 * age / Days) * (day.DayOfWeek is DayOfWeek.Saturday or DayOfWeek.Sunday ? 1.4 : 0.9);

    /// <summary>Rounds up or down at random, so that the sums of many days are close to what is expected.</summary>
    internal static int Draw(this Random random, double expected) =>
        (int)(expected * (0.7 + 0.6 * random.NextDouble()) + random.NextDouble());

    /// <summary>Adds the visits unless they exist.</summary>
    internal static async Task AddAsync(AdminDbContext db, DateOnly today, CancellationToken cancellationToken)
    {
        if (await ExistAsync(db, cancellationToken))
            return;

        var stored = await db
            .Products.AsNoTracking()
            .WithSkus(Samples.Products.Select(sample => sample.Sku))
            .ToListAsync(cancellationToken);
        var products = stored
            .Join(Samples.Products, product => product.Image, sample => sample.Image, (product, sample) => (product.Id, sample))
            .OrderBy(product => product.Id)
            .ToList();
        var random = new Random(Seed: 1);
        foreach (var age in Enumerable.Range(0, Days))
        {
            var day = today.AddDays(-age);
            var interest = GetInterest(day, age);
            foreach (var (id, sample) in products)
            {
                var views = random.Draw(interest * sample.Views);
                db.Add(
                    new ProductVisits
                    {
                        Day = day,
                        ProductId = id,
                        IsSample = true,
                        Views = views,
                        Clicks = random.Draw(views * sample.ClicksPerView),
                    }
                );
            }

            db.AddRange(
                Searches.Select(search => new SearchCount
                {
                    Day = day,
                    Text = search.Text,
                    Found = search.Found,
                    IsSample = true,
                    Searches = random.Draw(interest * search.PerDay),
                })
            );
            db.AddRange(
                Sources.Select(source => new ArrivalCount
                {
                    Day = day,
                    Source = source.Source,
                    IsSample = true,
                    Arrivals = random.Draw(interest * source.PerDay),
                })
            );
        }

        await db.SaveChangesAsync(cancellationToken);
    }

    /// <returns>Whether there were any.</returns>
    internal static async Task<bool> RemoveAsync(AdminDbContext db, CancellationToken cancellationToken)
    {
        // The searches go last, because they show whether samples exist.
        await db.ProductVisits.Where(row => row.IsSample).ExecuteDeleteAsync(cancellationToken);
        await db.Arrivals.Where(row => row.IsSample).ExecuteDeleteAsync(cancellationToken);
        return await db.Searches.Where(row => row.IsSample).ExecuteDeleteAsync(cancellationToken) > 0;
    }
}

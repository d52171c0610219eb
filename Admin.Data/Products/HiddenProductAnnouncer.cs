using ProductPlatform.Database.Jobs;

namespace Admin.Data.Products;

/// <summary>
/// Announces long hidden products to Main again. Main keeps the likes of products that aren't in the shop for a limited time, which starts
/// again with each announcement. Without it, users could like a product twice after it returns.
/// </summary>
public sealed class HiddenProductAnnouncer(IServiceProvider services, TimeProvider time)
    : PeriodicJob(services, "hidden-products", firstRun: TimeSpan.FromHours(6), interval: TimeSpan.FromHours(6))
{
    private const int BatchSize = 200;

    /// <summary>Less than half of the shortest time for which Main can be configured to keep deleted products.</summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromDays(180);

    protected override async Task<int> RunAsync(IServiceProvider scope, CancellationToken cancellationToken)
    {
        var announced = 0;
        int count;
        do
        {
            count = await AnnounceBatchAsync(scope.GetRequiredService<AdminDbContext>(), cancellationToken);
            announced += count;
        } while (count == BatchSize);

        return announced;
    }

    private Task<int> AnnounceBatchAsync(AdminDbContext db, CancellationToken cancellationToken) =>
        db.InTransactionAsync(
            async token =>
            {
                var now = time.GetUtcNow().UtcDateTime;
                var oldest = now - MaxAge;
                var products = await db
                    .Products.FromSql($"SELECT * FROM product WHERE hidden_at < {oldest} ORDER BY id LIMIT {BatchSize} FOR UPDATE")
                    .ToListAsync(token);
                products.ForEach(new ProductJournal(db, actor: "", now).AnnounceHidden);
                await db.SaveChangesAsync(token);
                return products.Count;
            },
            cancellationToken
        );
}

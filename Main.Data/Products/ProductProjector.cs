using ProductPlatform.Database.Changes;
using ProductPlatform.Database.Transactions;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Receiving;

namespace Main.Data.Products;

/// <summary>
/// Applies Admin's product events to Main's products. An event is applied only if its version is newer than the stored one, so duplicates
/// and the order of arrival do not affect the result. An event without a version, from an older producer, is always applied.
/// </summary>
public sealed class ProductProjector(TimeProvider time) : IBatchHandler<MainDbContext, ProductEvent>
{
    public async Task HandleAsync(MainDbContext db, IReadOnlyList<ProductEvent> events, CancellationToken cancellationToken)
    {
        var ids = events.Select(change => change.ProductId).Distinct().ToList();
        var products = await db
            .Products.Where(product => ids.Contains(product.Id))
            .ToDictionaryAsync(product => product.Id, cancellationToken);
        List<Product> added = [];
        var now = await ChangeCursor.ChooseTimeAsync(db, time.GetUtcNow().UtcDateTime, cancellationToken);
        foreach (var change in events)
            Apply(products, added, change, now);
        if (added.Count == 0)
            return;

        // Tracking and saving new products would take half of the worker's time. The caller saves the others, which counts the change.
        await db.InsertAsync(added, cancellationToken);
        if (db.ChangeTracker.Entries<Product>().All(product => product.State == EntityState.Unchanged))
            await db.CountChangeAsync(cancellationToken);
    }

    private static void Apply(Dictionary<int, Product> products, List<Product> added, ProductEvent change, DateTime now)
    {
        if (!products.TryGetValue(change.ProductId, out var product))
        {
            // An update or deletion can arrive before the event that created the product.
            products[change.ProductId] = product = new Product { Id = change.ProductId, DeletedAt = now };
            added.Add(product);
        }
        else if (change.Version <= product.Version && ProductVersions.IsValid(product.Version))
        {
            return;
        }

        // A product that has left the shop keeps its content, also if the time of its publication isn't recorded.
        var wasShown = product.DeletedAt is null || product.PublishedAt is not null || product.Title.Length > 0;
        if (!wasShown && change.Content is not null)
        {
            product.PublishedAt = now;
            product.FeedId = Guid.NewGuid();
        }

        product.Version = change.Version ?? product.Version;
        product.ChangedAt = now;
        product.DeletedAt = change.Content is null ? now : null;
        product.Content = change.ApplyTo(product.Content);
    }
}

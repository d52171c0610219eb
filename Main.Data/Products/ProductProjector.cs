using System.Text.Json;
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
        if (events.Count == 0)
            return;

        var stored = await LockAsync(db, events.Select(change => change.ProductId), cancellationToken);
        var now = await ChangeCursor.ChooseTimeAsync(db, time.GetUtcNow().UtcDateTime, cancellationToken);
        var publications = new PublicationTimes(now);
        var update = new BulkUpdate<Product>(db);
        Dictionary<int, Product> changed = [];
        foreach (var change in events)
        {
            var product = changed.GetValueOrDefault(change.ProductId) ?? stored.GetValueOrDefault(change.ProductId);
            if (product is not null && change.Version <= product.Version && ProductVersions.IsValid(product.Version))
                continue;

            if (stored.ContainsKey(change.ProductId))
                update.Remember(product!);

            // An update or deletion can arrive before the event that created the product.
            product ??= new Product { Id = change.ProductId, DeletedAt = now };
            Apply(change, product, now, publications);
            changed[product.Id] = product;
        }

        if (changed.Count == 0)
            return;

        // A missing row can't be locked. If another transaction has added it meanwhile, the insert fails, and the caller tries again.
        await db.InsertAsync([.. changed.Values.Where(product => !stored.ContainsKey(product.Id))], cancellationToken);
        await update.SaveAsync(cancellationToken);
        await db.CountChangeAsync(cancellationToken);
    }

    /// <summary>
    /// Locks and returns the products that exist, in the order of their IDs. They aren't tracked, because the context would save each with a
    /// statement of its own. The list of IDs is a derived table because MySQL can't lock rows through a table function.
    /// </summary>
    private static Task<Dictionary<int, Product>> LockAsync(MainDbContext db, IEnumerable<int> ids, CancellationToken cancellationToken)
    {
        var list = JsonSerializer.Serialize(ids.Distinct().Order());
        return db
            .Products.FromSql(
                $"""
                SELECT product.*
                FROM (SELECT id FROM JSON_TABLE({list}, '$[*]' COLUMNS (id INT PATH '$')) AS listed) AS wanted
                STRAIGHT_JOIN product FORCE INDEX (PRIMARY) ON product.id = wanted.id FOR UPDATE
                """
            )
            .AsNoTracking()
            .ToDictionaryAsync(product => product.Id, cancellationToken);
    }

    private static void Apply(ProductEvent change, Product product, DateTime now, PublicationTimes publications)
    {
        // A product that has left the shop keeps its content, also if the time of its publication isn't recorded.
        var wasShown = product.DeletedAt is null || product.PublishedAt is not null || product.Title.Length > 0;
        if (!wasShown && change.Content is not null)
        {
            product.PublishedAt = publications.Next(product.Id);
            product.FeedId = Guid.NewGuid();
        }

        product.AdminMembers = change.Members.Bits | (product.IsFromAdmin ? product.AdminMembers : 0);
        product.AdminChangedAt = change.IsFromAdmin ? now : null;
        product.Version = change.Version ?? product.Version;
        product.ChangedAt = now;
        product.DeletedAt = change.Content is null ? now : null;
        product.Content = change.ApplyTo(product.Content);
    }

    /// <summary>Keeps the new products of a batch in the order of their events. The shop orders those with equal times by their IDs.</summary>
    private sealed class PublicationTimes(DateTime start)
    {
        private DateTime _time = start;
        private int _lastId;

        internal DateTime Next(int id)
        {
            if (id < _lastId)
                _time = _time.AddMicroseconds(1);

            _lastId = id;
            return _time;
        }
    }
}

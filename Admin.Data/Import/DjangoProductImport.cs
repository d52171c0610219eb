namespace Admin.Data.Import;

/// <summary>Imports products with their IDs. Existing and deleted products are not changed.</summary>
public sealed class DjangoProductImport(AdminDbContext db, TimeProvider time)
{
    /// <summary>Stores the products that don't exist yet, each with its history and its event.</summary>
    public Task<DjangoImportOutcome> StoreAsync(IReadOnlyCollection<DjangoProduct> products, CancellationToken cancellationToken) =>
        db.InTransactionAsync(
            async token =>
            {
                var ids = products.Select(product => product.Id).ToList();
                var known = await db
                    .Products.Where(product => ids.Contains(product.Id))
                    .Select(product => product.Id)
                    .Union(db.ProductHistory.Where(entry => ids.Contains(entry.ProductId)).Select(entry => entry.ProductId))
                    .ToHashSetAsync(token);
                var now = time.GetUtcNow().UtcDateTime;
                var added = products.Where(product => !known.Contains(product.Id)).Select(product => Create(product, now)).ToList();
                db.Products.AddRange(added);
                await db.SaveWithoutCountingAsync(token);
                var journal = new ProductJournal(db, "import", now);
                added.ForEach(product => journal.AddCreated(product));
                await journal.FinishAsync(token);
                return new DjangoImportOutcome(added.Count, []);
            },
            cancellationToken
        );

    /// <summary>Likes that exist in Main are counted likes. The rest of Django's count becomes the initial count.</summary>
    private static Product Create(DjangoProduct product, DateTime now) =>
        new()
        {
            Id = product.Id,
            Content = product.Content,
            Likes = Math.Max(product.Likes, product.LikesInMain),
            InitialLikes = product.Likes > product.LikesInMain ? product.Likes - product.LikesInMain : 0,
            CreatedAt = now,
            UpdatedAt = now,
        };

    /// <summary>Prevents new products from getting the ID of a deleted product, whose likes may still exist.</summary>
    public Task ReserveIdsAsync(int highest, CancellationToken cancellationToken) => db.ReserveProductIdsAsync(highest, cancellationToken);
}

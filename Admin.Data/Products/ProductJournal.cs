using ProductPlatform.Catalogue;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Publishing;

namespace Admin.Data.Products;

/// <summary>
/// Changes products and adds a history entry and an event for each change. The caller saves the context. Consumers receive hiding a product
/// as its deletion, and showing it as its creation.
/// </summary>
internal sealed class ProductJournal(AdminDbContext db, string actor, DateTime now)
{
    /// <summary>Returns the time in the precision of the database, because the entries of a change are found by their exact time.</summary>
    internal static DateTime GetNow(TimeProvider time) =>
        new(time.GetUtcNow().UtcTicks / TimeSpan.TicksPerMicrosecond * TimeSpan.TicksPerMicrosecond, DateTimeKind.Utc);

    /// <summary>Saves the added history entries and events, each with one statement. Call it in the transaction of their changes.</summary>
    internal static async Task SaveAsync(AdminDbContext db, CancellationToken cancellationToken)
    {
        var added = db
            .ChangeTracker.Entries<ProductRevision>()
            .Where(entry => entry.State == EntityState.Added)
            .Select(entry => entry.Entity)
            .ToList();
        await db.LockPicturesAsync(added, cancellationToken);
        if (added.Exists(revision => revision.Kind == RevisionKind.Updated))
            await SaveMissingOriginalsAsync(db, cancellationToken);
        await db.InsertAddedAsync<ProductRevision>(cancellationToken);
        await db.InsertAddedAsync<OutboxMessage>(cancellationToken);
    }

    /// <summary>Records the previous values of changed products that have no history, so that the change can be undone.</summary>
    private static async Task SaveMissingOriginalsAsync(AdminDbContext db, CancellationToken cancellationToken)
    {
        var changed = db.ChangeTracker.Entries<Product>().Where(entry => entry.State == EntityState.Modified).ToList();
        var ids = changed.ConvertAll(entry => entry.Entity.Id);
        var recorded = await db
            .ProductHistory.Where(entry => ids.Contains(entry.ProductId))
            .Select(entry => entry.ProductId)
            .Distinct()
            .ToHashSetAsync(cancellationToken);
        var originals =
            from entry in changed
            where !recorded.Contains(entry.Entity.Id)
            let original = (Product)entry.OriginalValues.ToObject()
            let kind = original.UpdatedAt == original.CreatedAt ? RevisionKind.Created : RevisionKind.Updated
            select new ProductJournal(db, "unknown user", original.UpdatedAt).CreateRevision(original, kind, original.Version);
        await db.InsertAsync(originals.ToList(), cancellationToken);
    }

    internal void AddCreated(Product product)
    {
        AnnounceCreated(product);
        AddRevision(product, RevisionKind.Created, product.Version);
    }

    /// <param name="isHidden">Null to keep the visibility.</param>
    /// <param name="earlier">The deal of the version that an undo or a revert brings back.</param>
    internal void Update(Product product, ProductContent content, bool? isHidden = null, Deal? earlier = null)
    {
        var wasHidden = product.IsHidden;
        product.Change(content, isHidden ?? wasHidden, now, earlier);
        if (wasHidden)
            AnnounceCreated(product);
        else if (product.IsHidden)
            db.Outbox.Add(OutgoingEvents.ProductDeleted(product.Id, product.Version, now));
        else
            db.Outbox.Add(OutgoingEvents.ProductUpdated(CreateState(product), product.Version, now));
        AddRevision(product, RevisionKind.Updated, product.Version);
    }

    internal void Delete(Product product)
    {
        db.Products.Remove(product);
        var version = ProductVersions.Next(product.Version);
        db.Outbox.Add(OutgoingEvents.ProductDeleted(product.Id, version, now));
        AddRevision(product, RevisionKind.Deleted, version);
    }

    /// <summary>Consumers receive a restored product as a created one. Its version is higher than that of the deletion.</summary>
    internal void AddRestored(Product product)
    {
        AnnounceCreated(product);
        AddRevision(product, RevisionKind.Restored, product.Version);
    }

    private void AnnounceCreated(Product product)
    {
        if (!product.IsHidden)
            db.Outbox.Add(OutgoingEvents.ProductCreated(CreateState(product), product.Version, now));
    }

    private void AddRevision(Product product, RevisionKind kind, long version) =>
        db.ProductHistory.Add(CreateRevision(product, kind, version));

    private ProductRevision CreateRevision(Product product, RevisionKind kind, long version) =>
        new()
        {
            ProductId = product.Id,
            Version = version,
            Kind = kind,
            Content = product.Content,
            // After a rollback, the product can have members of a later version, whose values this entry lacks.
            Members = product.Members.Intersect(MemberSet.Known),
            Hidden = product.IsHidden,
            Deal = product.Deal,
            Likes = product.Likes,
            InitialLikes = product.InitialLikes,
            Actor = actor,
            ChangedAt = now,
        };

    internal static ProductState CreateState(Product product) => new(product.Id, product.Content, product.Likes, product.Members);
}

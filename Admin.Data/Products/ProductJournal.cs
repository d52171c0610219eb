using ProductPlatform.Catalogue;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Publishing;

namespace Admin.Data.Products;

/// <summary>
/// Changes products that the context doesn't track, and adds a history entry and an event for each change. Consumers receive hiding a
/// product as its deletion, and showing it as its creation.
/// </summary>
internal sealed class ProductJournal(AdminDbContext db, string actor, DateTime now)
{
    private readonly BulkUpdate<Product> _update = new(db);
    private readonly List<(Product Product, RevisionKind Kind, string Actor)> _entries = [];
    private readonly List<OutboxMessage> _events = [];

    /// <summary>The products that give up a SKU.</summary>
    private readonly List<int> _freeingSku = [];

    private bool _hasSaved;

    /// <summary>Returns the time in the precision of the database, because the entries of a change are found by their exact time.</summary>
    internal static DateTime GetNow(TimeProvider time) =>
        new(time.GetUtcNow().UtcTicks / TimeSpan.TicksPerMicrosecond * TimeSpan.TicksPerMicrosecond, DateTimeKind.Utc);

    internal static ProductState CreateState(Product product) => new(product.Id, product.Content, product.Likes, product.Members);

    /// <summary>Records a product whose row is inserted.</summary>
    /// <param name="author">Null for the actor of the journal.</param>
    internal void AddCreated(Product product, string? author = null)
    {
        AnnounceCreated(product);
        _entries.Add((product, RevisionKind.Created, author ?? actor));
    }

    /// <summary>Consumers receive a restored product as a created one. Its version is higher than that of the deletion.</summary>
    internal void AddRestored(Product product)
    {
        AnnounceCreated(product);
        _entries.Add((product, RevisionKind.Restored, actor));
    }

    /// <summary>Changes a product. Save before you change it again.</summary>
    /// <param name="isHidden">Null to keep the visibility.</param>
    /// <param name="earlier">The deal of the version that an undo or a revert brings back.</param>
    internal void Update(Product product, ProductContent content, bool? isHidden = null, Deal? earlier = null)
    {
        var wasHidden = product.IsHidden;
        var skuKey = product.SkuKey;
        _update.Remember(product);
        product.Change(content, isHidden ?? wasHidden, now, earlier);
        if (skuKey is not null && skuKey != product.SkuKey)
            _freeingSku.Add(product.Id);

        if (wasHidden)
            AnnounceCreated(product);
        else if (product.IsHidden)
            _events.Add(OutgoingEvents.ProductDeleted(product.Id, product.Version, now));
        else
            _events.Add(OutgoingEvents.ProductUpdated(CreateState(product), product.Version, now));
        _entries.Add((product, RevisionKind.Updated, actor));
    }

    internal void Delete(Product product)
    {
        _update.Remember(product);
        product.Version = ProductVersions.Next(product.Version);
        _events.Add(OutgoingEvents.ProductDeleted(product.Id, product.Version, now));
        _entries.Add((product, RevisionKind.Deleted, actor));
    }

    /// <summary>Writes the changes since the last call, with a few statements for all of them. Call it in a transaction.</summary>
    internal async Task SaveChunkAsync(CancellationToken cancellationToken)
    {
        await db.LockPicturesAsync(_entries.ConvertAll(entry => entry.Product), cancellationToken);
        if (FindIds(RevisionKind.Updated) is [_, ..] updated)
            await db.CopyMissingOriginalsAsync(updated, cancellationToken);

        // The server checks the unique index after each row, so a SKU could otherwise move only to a higher ID.
        if (_freeingSku.Count > 0 && _entries.Count > 1)
        {
            await db
                .Products.Where(product => _freeingSku.Contains(product.Id))
                .ExecuteUpdateAsync(set => set.SetProperty(product => product.SkuKey, (string?)null), cancellationToken);
        }

        await _update.SaveAsync(cancellationToken);
        foreach (var ids in _entries.GroupBy(entry => (entry.Kind, entry.Actor), entry => entry.Product.Id))
            await db.CopyToHistoryAsync(ids, ids.Key.Kind, ids.Key.Actor, now, cancellationToken);
        await db.InsertAsync(_events, cancellationToken);
        if (FindIds(RevisionKind.Deleted) is [_, ..] deleted)
            await db.DeleteLockedProductsAsync(deleted, cancellationToken);

        _hasSaved |= _entries.Count > 0;
        _entries.Clear();
        _events.Clear();
        _freeingSku.Clear();
    }

    /// <summary>Writes the remaining changes, and counts all as one. Other writers then wait for the change counter until the commit.</summary>
    internal async Task FinishAsync(CancellationToken cancellationToken)
    {
        await SaveChunkAsync(cancellationToken);
        if (_hasSaved)
            await db.CountChangeAsync(cancellationToken);
    }

    private List<int> FindIds(RevisionKind kind) => [.. _entries.Where(entry => entry.Kind == kind).Select(entry => entry.Product.Id)];

    private void AnnounceCreated(Product product)
    {
        if (!product.IsHidden)
            _events.Add(OutgoingEvents.ProductCreated(CreateState(product), product.Version, now));
    }
}

using ProductPlatform.Catalogue;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Publishing;

namespace Admin.Data.Products;

/// <summary>How Main's copy relates to what Admin has recorded.</summary>
public enum CopyState
{
    /// <summary>Main has applied the last event. Another producer can have changed the copy since.</summary>
    Current,

    /// <summary>The last event is in transit or lost.</summary>
    Behind,

    /// <summary>Main has a change that Admin lacks, as after a restore of Admin. It can ignore Admin's next events.</summary>
    Ahead,
}

/// <summary>What the last event of a product says. The dashboard, <c>resync</c> and the regular comparison use it.</summary>
/// <param name="Version">The version of the event; 0 if the product has had none.</param>
/// <param name="Shown">Null if the product is hidden or deleted.</param>
public sealed record AnnouncedProduct(int Id, long Version, ProductState? Shown, DateTime ChangedAt)
{
    /// <summary>Changes of a hidden product increase its version without an event.</summary>
    private long LatestVersion { get; init; } = Version;

    /// <summary>Whether the history no longer has the change that hid the product, so that its event can have a lower version.</summary>
    private bool IsVersionAssumed { get; init; }

    /// <summary>Use it for a product whose current version has an event.</summary>
    public static AnnouncedProduct From(Product product) =>
        new(product.Id, product.Version, product.IsHidden ? null : ProductJournal.CreateState(product), product.UpdatedAt);

    /// <summary>Returns those of the products that exist, or whose deletion is in the history.</summary>
    public static async Task<List<AnnouncedProduct>> ReadAsync(
        AdminDbContext db,
        IReadOnlyCollection<int> ids,
        CancellationToken cancellationToken
    )
    {
        var products = await db
            .Products.AsNoTracking()
            .Where(product => ids.Contains(product.Id))
            .ToDictionaryAsync(product => product.Id, cancellationToken);
        var announced = products.Values.Where(product => !product.IsHidden).Select(From).ToList();
        if (ids.Except(announced.Select(product => product.Id)).ToList() is not [_, ..] others)
            return announced;

        var entries = await db
            .ProductHistory.Where(entry => others.Contains(entry.ProductId))
            .Select(entry => new Entry(entry.ProductId, entry.Version, entry.Kind, entry.Hidden, entry.ChangedAt))
            .ToListAsync(cancellationToken);
        var histories = entries.OrderBy(entry => entry.Version).ToLookup(entry => entry.ProductId);
        foreach (var id in others)
        {
            // The history can have changes that were made after the product was read.
            if (products.TryGetValue(id, out var hidden))
                announced.Add(FromHidden(hidden, [.. histories[id].Where(entry => entry.Version <= hidden.Version)]));
            else if (histories[id].LastOrDefault() is { Kind: RevisionKind.Deleted } deletion)
                announced.Add(new AnnouncedProduct(id, deletion.Version, Shown: null, deletion.ChangedAt));
        }

        return announced;
    }

    /// <param name="copy">Read it before this product. Otherwise, a change in between looks like one that Admin lacks.</param>
    public CopyState Compare(MainProduct copy)
    {
        var copied = ProductVersions.IsValid(copy.Version) ? copy.Version : 0;
        var isInNeitherShop = Shown is null && copy.Deleted;
        if (copied < Version)
            return IsVersionAssumed && (isInNeitherShop || copied == 0) ? CopyState.Current : CopyState.Behind;
        if (isInNeitherShop || (Version == 0 && !copy.IsFromAdmin))
            return CopyState.Current;

        // After a restore, Admin gives a version to a second change, and its events leave out the members that it has lost.
        // Other content is no difference only if another producer can have changed it later.
        var isEarlier = copy.ChangedAt > DateTime.UnixEpoch && copy.ChangedAt < ChangedAt;
        var hasOtherChange = (copy.IsFromAdmin || isEarlier) && copy.Hash != (Shown is null ? null : ContentHash.From(Shown.Content));
        return copied > LatestVersion || hasOtherChange ? CopyState.Ahead : CopyState.Current;
    }

    public OutboxMessage CreateEvent(DateTime now) =>
        Shown is null ? OutgoingEvents.ProductDeleted(Id, Version, now) : OutgoingEvents.ProductUpdated(Shown, Version, now);

    private static AnnouncedProduct FromHidden(Product product, List<Entry> history)
    {
        var current = From(product);

        // A version without an entry comes from resync, which sends an event.
        if (history is [.., var last] && last.Version < product.Version)
            return current;

        var removals = history.Where((entry, index) => entry.Kind == RevisionKind.Deleted || (index > 0 && history[index - 1].IsShown));
        if (removals.LastOrDefault() is { } removal)
            return current with { Version = removal.Version, ChangedAt = removal.ChangedAt };

        return history is [{ Kind: RevisionKind.Created, Hidden: true }, ..]
            ? current with
            {
                Version = 0,
            }
            : current with
            {
                IsVersionAssumed = true,
            };
    }

    private sealed record Entry(int ProductId, long Version, RevisionKind Kind, bool Hidden, DateTime ChangedAt)
    {
        internal bool IsShown => !Hidden && Kind != RevisionKind.Deleted;
    }
}

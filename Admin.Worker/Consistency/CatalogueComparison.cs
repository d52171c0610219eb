using Admin.Data.Consistency;
using Admin.Data.Products;
using Admin.Worker.InternalApi;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.Messaging.Contracts;

namespace Admin.Worker.Consistency;

/// <param name="Version">The version of Admin's last event.</param>
internal sealed record Mismatch(Subject Subject, long Version, CopyState State);

/// <summary>Compares products, settings and pages with Main's copies. It reads Main first, because Admin's versions only increase.</summary>
internal sealed class CatalogueComparison(AdminDbContext db, MainClient main) : IEventPath<Mismatch>
{
    /// <summary>MariaDB turns a list of 1,000 values into a subquery, which can't always use an index.</summary>
    private const int ChunkSize = 500;

    /// <summary>The last row of the outbox that can belong to a mismatch. Later changes must not keep a loss from being found.</summary>
    private long? _lastEvent;

    public IReadOnlyList<string> Queues => Topology.WorkerQueues(Topology.MainQueue);

    /// <summary>Compares the settings and the pages.</summary>
    internal async Task<List<Mismatch>> CompareShopAsync(CancellationToken cancellationToken)
    {
        var copy = await main.GetShopVersionsAsync(cancellationToken);
        var own = await ShopVersions.ReadAsync(db, cancellationToken);
        List<Mismatch> found = [];
        Compare(new Subject(SubjectKind.Settings), own.Settings, copy.Settings, own.Settings > 0 && own.SettingsHash != copy.SettingsHash);
        Compare(new Subject(SubjectKind.Renames), own.Renames, copy.Renames);
        foreach (var id in own.Pages.Keys.Union(copy.Pages.Keys))
            Compare(new Subject(SubjectKind.Page, id), own.Pages.GetValueOrDefault(id), copy.Pages.GetValueOrDefault(id));

        return found;

        void Compare(Subject subject, long version, long copied, bool hasOtherContent = false)
        {
            if (copied != version || hasOtherContent)
                found.Add(new Mismatch(subject, version, copied > version ? CopyState.Ahead : CopyState.Behind));
        }
    }

    /// <summary>Compares all products that either service knows, one chunk of IDs after another.</summary>
    /// <returns>The mismatches, and the number of compared products.</returns>
    internal async Task<(List<Mismatch> Found, int Products)> CompareAllProductsAsync(CancellationToken cancellationToken)
    {
        List<Mismatch> found = [];
        var products = 0;
        int[] ids;
        for (var after = 0; ; after = ids[^1])
        {
            var copies = await main.GetProductsAfterAsync(after, ChunkSize, cancellationToken);
            var own = await ListOwnIdsAsync(after, cancellationToken);
            ids = [.. own.Union(copies.Select(copy => copy.Id)).Order().Take(ChunkSize)];
            found.AddRange(await CompareChunkAsync(ids, copies.IntersectBy(ids, copy => copy.Id), cancellationToken));
            products += ids.Length;
            if (ids.Length < ChunkSize)
                return (found, products);
        }
    }

    internal async Task<List<Mismatch>> CompareProductsAsync(IEnumerable<int> products, CancellationToken cancellationToken)
    {
        List<Mismatch> found = [];
        foreach (var ids in products.Order().Chunk(ChunkSize))
            found.AddRange(await CompareChunkAsync(ids, await main.FindProductsAsync(ids, cancellationToken), cancellationToken));

        return found;
    }

    /// <summary>Settings and pages that have changed again are left to the next round, which compares all of them.</summary>
    public async Task<List<Mismatch>> FindMissingAsync(List<Mismatch> events, CancellationToken cancellationToken)
    {
        var others = events.FindAll(item => !IsProduct(item));
        List<Mismatch> missing = [];
        if (others.Count > 0)
            missing.AddRange(others.Intersect(await CompareShopAsync(cancellationToken)));

        foreach (var chunk in events.Where(IsProduct).Chunk(ChunkSize))
        {
            var copies = await main.FindProductsAsync([.. chunk.Select(item => item.Subject.Id)], cancellationToken);
            var versions = copies.Where(copy => ProductVersions.IsValid(copy.Version)).ToDictionary(copy => copy.Id, copy => copy.Version);
            missing.AddRange(chunk.Where(item => versions.GetValueOrDefault(item.Subject.Id) < item.Version));
        }

        return missing;
    }

    public async Task<List<Mismatch>> FindPublishedAsync(List<Mismatch> events, CancellationToken cancellationToken)
    {
        var last = _lastEvent ??= await db.Outbox.MaxAsync(message => (long?)message.Id, cancellationToken) ?? 0;
        return await db.Outbox.AnyAsync(message => message.Id <= last, cancellationToken) ? [] : events;
    }

    private static bool IsProduct(Mismatch item) => item.Subject.Kind == SubjectKind.Product;

    /// <summary>Returns at least the next chunk of Admin's IDs. Those of deleted products are only in the history.</summary>
    private Task<List<int>> ListOwnIdsAsync(int after, CancellationToken cancellationToken)
    {
        var existing = db.Products.Select(product => product.Id).Where(id => id > after);
        var recorded = db.ProductHistory.Select(entry => entry.ProductId).Where(id => id > after).Distinct();
        return existing.Order().Take(ChunkSize).Concat(recorded.Order().Take(ChunkSize)).ToListAsync(cancellationToken);
    }

    private async Task<IEnumerable<Mismatch>> CompareChunkAsync(
        int[] ids,
        IEnumerable<MainProduct> inMain,
        CancellationToken cancellationToken
    )
    {
        var copies = inMain.ToDictionary(copy => copy.Id);
        var announced = await AnnouncedProduct.ReadAsync(db, ids, cancellationToken);

        // Admin has announced nothing for a product that it has lost in a restore.
        var unknown = copies.Keys.Except(announced.Select(product => product.Id));
        return from product in announced.Concat(unknown.Select(id => new AnnouncedProduct(id, Version: 0, Shown: null, DateTime.MinValue)))
            let state = product.Compare(copies.GetValueOrDefault(product.Id) ?? MainProduct.Unknown(product.Id))
            where state != CopyState.Current
            select new Mismatch(new Subject(SubjectKind.Product, product.Id), product.Version, state);
    }
}

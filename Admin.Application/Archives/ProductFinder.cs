using Admin.Application.Spreadsheets;
using Admin.Importing.Fields;
using ProductPlatform.Catalogue;

namespace Admin.Application.Archives;

/// <summary>Finds the products of a ZIP that this shop already has, by the strongest evidence first. No two get the same product.</summary>
internal sealed class ProductFinder(AdminDbContext db, IReadOnlyList<ArchivedProduct> archived)
{
    private readonly Dictionary<int, int> _ids = [];
    private readonly HashSet<int> _taken = [];

    /// <summary>The number of found products that were deleted here, and can still be restored.</summary>
    internal int Deleted { get; private set; }

    /// <summary>Returns the IDs here by those in the first shop.</summary>
    internal async Task<Dictionary<int, int>> FindAsync(CancellationToken cancellationToken)
    {
        foreach (var chunk in SplitOpen())
            await FindImportedAsync(chunk, cancellationToken);
        foreach (var chunk in SplitOpen())
            await FindOriginalsAsync(chunk, cancellationToken);
        foreach (var chunk in SplitOpen())
            await FindCopiesAsync(chunk, cancellationToken);
        foreach (var chunk in SplitOpen())
            await FindDeletedOriginalsAsync(chunk, cancellationToken);

        return _ids;
    }

    /// <summary>Two shops can give one title or one SKU to different products, so neither is enough.</summary>
    private static (string, string?, string?) Describe(ProductContent product) =>
        product.Details.Sku is { } sku
            ? (product.Title, sku, null)
            : (product.Title, PictureName.FromAddress(product.Image) ?? product.Image, product.Details.Description);

    private List<ArchivedProduct[]> SplitOpen() =>
        [.. archived.Where(product => !_ids.ContainsKey(product.Id)).Chunk(KnownProductsReader.ValuesPerQuery)];

    /// <summary>An earlier import has added these. A deleted product keeps its handle while it can be restored.</summary>
    private async Task FindImportedAsync(ArchivedProduct[] chunk, CancellationToken cancellationToken)
    {
        var byKey = chunk.ToDictionary(product => SkuKeys.From(product.Handle));
        var keys = byKey.Keys.ToList();
        var handles = await db
            .ProductHandles.AsNoTracking()
            .Where(handle => keys.Contains(handle.HandleKey))
            .Select(handle => new
            {
                handle.HandleKey,
                handle.ProductId,
                Exists = db.Products.Any(product => product.Id == handle.ProductId),
            })
            .ToListAsync(cancellationToken);
        Deleted += handles.Count(handle => !handle.Exists);
        foreach (var handle in handles)
            TryAdd(byKey[handle.HandleKey], handle.ProductId);
    }

    /// <summary>The ZIP is a download of this shop.</summary>
    private async Task FindOriginalsAsync(ArchivedProduct[] chunk, CancellationToken cancellationToken)
    {
        var byId = chunk.ToDictionary(product => product.Id);
        var ids = byId.Keys.ToList();
        foreach (var stored in await db.Products.AsNoTracking().Where(product => ids.Contains(product.Id)).ToListAsync(cancellationToken))
        {
            if (RevisionField.FindVersion(byId[stored.Id].Revision, stored.ToSnapshot()) is not null)
                TryAdd(byId[stored.Id], stored.Id);
        }
    }

    /// <summary>These have come another way, such as in a spreadsheet or through a third shop.</summary>
    private async Task FindCopiesAsync(ArchivedProduct[] chunk, CancellationToken cancellationToken)
    {
        var titles = Array.ConvertAll(chunk, product => product.Content.Title);
        var namesakes = await db
            .Products.AsNoTracking()
            .Where(product => titles.Contains(product.Title))
            .OrderByDescending(product => product.Id)
            .ToListAsync(cancellationToken);
        var free = namesakes.Where(stored => !_taken.Contains(stored.Id)).ToLookup(stored => Describe(stored.Content));
        foreach (var alike in chunk.GroupBy(product => Describe(product.Content)))
        {
            foreach (var (product, stored) in alike.Zip(free[alike.Key]))
                TryAdd(product, stored.Id);
        }
    }

    /// <summary>These were deleted after the download. The history can have lost the time of their creation, so their content decides.</summary>
    private async Task FindDeletedOriginalsAsync(ArchivedProduct[] chunk, CancellationToken cancellationToken)
    {
        var byId = chunk.ToDictionary(product => product.Id);
        var ids = byId.Keys.Where(id => !_taken.Contains(id)).ToList();
        var history = db
            .ProductHistory.AsNoTracking()
            .Where(entry => ids.Contains(entry.ProductId) && !db.Products.Any(product => product.Id == entry.ProductId));
        await foreach (var entry in history.AsAsyncEnumerable().WithCancellation(cancellationToken))
        {
            var product = byId[entry.ProductId];
            if (Describe(entry.Content) == Describe(product.Content) && _ids.TryAdd(product.Id, entry.ProductId))
                Deleted++;
        }
    }

    private void TryAdd(ArchivedProduct product, int id)
    {
        if (_taken.Add(id))
            _ids[product.Id] = id;
    }
}

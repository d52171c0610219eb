using ProductPlatform.Catalogue;

namespace Admin.Data.Products;

/// <summary>Decides with which values deleted products return. It saves nothing.</summary>
internal sealed class RestorePlanner(AdminDbContext db, DateTime now)
{
    private readonly RenameTrail _renames = new(db);
    private readonly HashSet<string> _takenSkuKeys = [];
    private readonly List<Product> _products = [];
    private readonly List<RestoreDifference> _differences = [];

    internal Restoration Result => new(_products, _differences);

    /// <summary>Adds the deleted ones among some products to the result, and returns them.</summary>
    /// <param name="entries">The whole histories of the products, oldest first.</param>
    internal async Task<List<Product>> AddAsync(List<ProductRevision> entries, CancellationToken cancellationToken)
    {
        var ids = entries.Select(entry => entry.ProductId).Distinct().ToList();
        var present = await db
            .Products.Where(product => ids.Contains(product.Id))
            .Select(product => product.Id)
            .ToHashSetAsync(cancellationToken);
        var deleted = entries
            .GroupBy(entry => entry.ProductId)
            .Where(history => !present.Contains(history.Key) && history.Last().Kind == RevisionKind.Deleted)
            .Select(history => (Product: Product.Restore([.. history], now), At: history.Last().ChangedAt))
            .ToList();
        var products = deleted.ConvertAll(pair => pair.Product);
        _takenSkuKeys.UnionWith((await Skus.FindOwnersAsync(db, products, cancellationToken)).Keys);
        foreach (var (product, deletedAt) in deleted)
        {
            var content = await _renames.FollowAsync(product.Content, deletedAt, cancellationToken);
            if (product.SkuKey is { } key && !_takenSkuKeys.Add(key))
                content = ProductMembers.Sku.Write(content, null);
            if (content == product.Content)
                continue;

            _differences.Add(new RestoreDifference(product.Id, product.Content, content));
            product.SetContent(content);
        }

        _products.AddRange(products);
        return products;
    }
}

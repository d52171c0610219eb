using ProductPlatform.Catalogue;

namespace Admin.Data.Products;

/// <summary>
/// Keeps the attributes of the existing products in memory, for suggestions and filters. It always has every name and value in use. In
/// a large shop, its counts can be too high until the next complete read, so it can also have some that are no longer in use.
/// </summary>
public sealed class UsedAttributes(CacheSource<AdminDbContext> source) : LiveCache<AdminDbContext, AttributeDirectory>(source)
{
    /// <summary>With up to this many products, each change causes a complete read. It also scans the products without attributes.</summary>
    private const int SmallShop = 5000;

    protected override async Task<AttributeDirectory> LoadAsync(AdminDbContext db) =>
        await db.Products.ReadAttributesAsync(CancellationToken.None);

    protected override async Task<AttributeDirectory> ApplyChangesAsync(AdminDbContext db, AttributeDirectory old, DateTime? since)
    {
        if (since - ChangeCounter.MaxDelay is not { } start)
            return old;
        if (!await db.Products.OrderBy(product => product.Id).Skip(SmallShop).AnyAsync())
            return await LoadAsync(db);

        var changed = db.ProductHistory.Where(entry => entry.ChangedAt >= start).Select(entry => entry.ProductId);
        return await old.AddAsync(db.Products.Where(product => changed.Contains(product.Id)).ListAttributesAsync(CancellationToken.None));
    }
}

using ProductPlatform.Database.Changes;

namespace Admin.Api.PythonPair.Products;

/// <summary>Caches the whole product list while it is short.</summary>
internal sealed class ProductList(VersionReader<AdminDbContext> versions, TimeProvider time)
{
    private readonly CachedList<ProductBody> _list = new(
        versions.ReadAsync,
        maxRows => versions.ReadWithVersionAsync(db => ProductBody.After(db, 0).Take(maxRows).ToListAsync()),
        time
    );

    private readonly CachedList<ProductBody> _visible = new(
        versions.ReadAsync,
        maxRows => versions.ReadWithVersionAsync(db => ProductBody.After(db, 0, isVisible: true).Take(maxRows).ToListAsync()),
        time
    );

    internal ValueTask<ListCopy?> GetAsync() => _list.GetAsync();

    internal ValueTask<ListCopy?> GetVisibleAsync() => _visible.GetAsync();
}

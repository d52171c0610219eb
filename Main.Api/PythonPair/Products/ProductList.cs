using ProductPlatform.Database.Changes;

namespace Main.Api.PythonPair.Products;

/// <summary>Caches the complete product list while it is short.</summary>
internal sealed class ProductList(VersionReader<MainDbContext> versions, TimeProvider time)
{
    private readonly CachedList<ProductBody> _list = new(
        versions.ReadAsync,
        maxRows => versions.ReadWithVersionAsync(db => ProductBody.After(db, 0).Take(maxRows).ToListAsync()),
        time
    );

    internal ValueTask<ListCopy?> GetAsync() => _list.GetAsync();

    /// <summary>Returns an entity tag for the products. Rows that are read afterwards have this state or a newer one.</summary>
    internal async Task<string> ReadTagAsync() => $"W/\"v{await versions.ReadAsync()}\"";
}

using ProductPlatform.Database.Changes;

namespace Main.Api.PythonPair.Products;

/// <summary>Caches the complete product list while it is short.</summary>
internal sealed class ProductList(CacheSource<MainDbContext> source, VersionReader<MainDbContext> versions)
    : LiveCache<MainDbContext, CachedList?>(source)
{
    /// <summary>Returns an entity tag for the products. Rows that are read afterwards have this state or a newer one.</summary>
    internal async Task<string> ReadTagAsync() => $"W/\"v{await versions.ReadAsync()}\"";

    protected override Task<CachedList?> LoadAsync(MainDbContext db) => CachedList.ReadAsync(ProductBody.After(db, 0));
}

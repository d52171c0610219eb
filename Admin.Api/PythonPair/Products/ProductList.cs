using ProductPlatform.Database.Changes;

namespace Admin.Api.PythonPair.Products;

/// <summary>Caches the whole product list while it is short.</summary>
internal sealed class ProductList(CacheSource<AdminDbContext> source)
{
    private readonly Rows _all = new(source, db => ProductBody.After(db, 0));
    private readonly Rows _visible = new(source, db => ProductBody.After(db, 0, isVisible: true));

    internal ValueTask<CachedList?> GetAsync() => _all.GetAsync(CancellationToken.None);

    internal ValueTask<CachedList?> GetVisibleAsync() => _visible.GetAsync(CancellationToken.None);

    private sealed class Rows(CacheSource<AdminDbContext> source, Func<AdminDbContext, IQueryable<ProductBody>> select)
        : LiveCache<AdminDbContext, CachedList?>(source)
    {
        protected override Task<CachedList?> LoadAsync(AdminDbContext db) => CachedList.ReadAsync(select(db));
    }
}

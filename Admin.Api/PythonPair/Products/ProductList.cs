using ProductPlatform.Database.Changes;

namespace Admin.Api.PythonPair.Products;

/// <summary>Caches the whole product list while it is short.</summary>
internal sealed class ProductList(CopySource<AdminDbContext> source)
{
    private readonly Rows _all = new(source, db => ProductBody.After(db, 0));
    private readonly Rows _visible = new(source, db => ProductBody.After(db, 0, isVisible: true));

    internal ValueTask<ListCopy?> GetAsync() => _all.GetAsync(CancellationToken.None);

    internal ValueTask<ListCopy?> GetVisibleAsync() => _visible.GetAsync(CancellationToken.None);

    private sealed class Rows(CopySource<AdminDbContext> source, Func<AdminDbContext, IQueryable<ProductBody>> select)
        : LiveCopy<AdminDbContext, ListCopy?>(source)
    {
        protected override Task<ListCopy?> LoadAsync(AdminDbContext db) => ListCopy.ReadAsync(select(db));
    }
}

using ProductPlatform.Database.Changes;

namespace Main.Api.PythonPair.Products;

/// <summary>Caches the complete product list while it is short.</summary>
internal sealed class ProductList(CopySource<MainDbContext> source, VersionReader<MainDbContext> versions)
    : LiveCopy<MainDbContext, ListCopy?>(source)
{
    /// <summary>Returns an entity tag for the products. Rows that are read afterwards have this state or a newer one.</summary>
    internal async Task<string> ReadTagAsync() => $"W/\"v{await versions.ReadAsync()}\"";

    protected override Task<ListCopy?> LoadAsync(MainDbContext db) => ListCopy.ReadAsync(ProductBody.After(db, 0));
}

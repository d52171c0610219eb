using ProductPlatform.Database.Changes;

namespace Admin.Api.Dashboard.Products;

/// <summary>Caches the number of all products until one of them changes.</summary>
internal sealed class ProductCounter(VersionReader<AdminDbContext> versions, TimeProvider time)
{
    private readonly VersionedCopy<int> _count = new(
        versions.ReadAsync,
        () => versions.ReadWithVersionAsync(db => db.Products.CountAsync()),
        time
    );

    internal ValueTask<int> CountAsync() => _count.GetAsync();
}

using ProductPlatform.Database.Changes;
using ProductPlatform.Database.Searching;

namespace Admin.Api.Dashboard.Products;

/// <summary>Counts all products. The database does it only until the titles are in memory.</summary>
internal sealed class ProductCounter(CacheSource<AdminDbContext> source, ProductTitles titles) : LiveCache<AdminDbContext, int>(source)
{
    internal async Task<int> CountAsync(CancellationToken cancellationToken) =>
        await titles.TryCountAsync(cancellationToken) ?? await GetAsync(cancellationToken);

    protected override Task<int> LoadAsync(AdminDbContext db) => db.Products.CountAsync();
}

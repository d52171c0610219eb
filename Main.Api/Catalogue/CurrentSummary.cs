using Main.Data.Browsing;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Changes;

namespace Main.Api.Catalogue;

/// <summary>
/// Keeps the categories and the numbers of products in memory. They are exact for a small catalogue. A large one is counted in the
/// background, so that only the first request waits for it.
/// </summary>
internal sealed class CurrentSummary(VersionReader<MainDbContext> versions, TimeProvider time)
{
    private const int MinLargeCatalogue = 10_000;

    private readonly VersionedCopy<CatalogueSummary> _copy = new(
        versions.ReadAsync,
        () => versions.ReadWithVersionAsync(CatalogueSummary.ReadAsync),
        time
    );

    internal async ValueTask<CatalogueSummary> GetAsync()
    {
        if (_copy.Last is not { Total: >= MinLargeCatalogue } large)
            return await _copy.GetAsync();

        _copy.RenewInBackground();
        return large;
    }

    internal async ValueTask<Category> FindCategoryAsync(MainDbContext db, string name, CancellationToken cancellationToken) =>
        await (await GetAsync()).FindAsync(db, name, cancellationToken);
}

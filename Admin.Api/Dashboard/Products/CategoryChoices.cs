using ProductPlatform.Catalogue;
using ProductPlatform.Database.Changes;

namespace Admin.Api.Dashboard.Products;

/// <summary>
/// Keeps the names of the categories in memory, for menus and suggestions. Those of a large catalogue are read in the background, so that
/// only the first request waits for them.
/// </summary>
internal sealed class CategoryChoices(VersionReader<AdminDbContext> versions, TimeProvider time)
{
    private const int MinLargeCatalogue = 10_000;

    /// <summary>If there are more categories than a menu can show, the search finds the others.</summary>
    private const int MaxNames = 2000;

    private readonly VersionedCopy<Choices> _copy = new(versions.ReadAsync, () => versions.ReadWithVersionAsync(ReadAsync), time);

    internal async ValueTask<IReadOnlyList<string>> GetAsync()
    {
        if (_copy.Last is not { Products: >= MinLargeCatalogue } large)
            return (await _copy.GetAsync()).Names;

        _copy.RenewInBackground();
        return large.Names;
    }

    private static async Task<Choices> ReadAsync(AdminDbContext db)
    {
        var categories = await db.Products.ReadCategoriesAsync(CancellationToken.None);
        return new Choices([.. categories.Take(MaxNames).Select(category => category.Name)], categories.Sum(category => category.Products));
    }

    private sealed record Choices(IReadOnlyList<string> Names, int Products);
}

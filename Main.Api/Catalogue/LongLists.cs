using Main.Data.Browsing;
using Microsoft.Extensions.Caching.Memory;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Changes;

namespace Main.Api.Catalogue;

/// <summary>
/// Keeps the IDs of a whole list in memory while clients ask for pages for which the database would read a large part of it. Any client can
/// ask for these pages, so their requests share one read until a product changes.
/// </summary>
internal sealed class LongLists(VersionReader<MainDbContext> versions, TimeProvider time) : IDisposable
{
    private const int MinReads = 1000;

    /// <summary>Limits how much slower the request that reads the whole list is than one without it.</summary>
    private const int MaxReadFactor = 32;

    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(10);

    /// <summary>Likes don't increment the version of the products.</summary>
    private static readonly TimeSpan MaxAgeByLikes = TimeSpan.FromSeconds(1);

    private readonly MemoryCache _lists = new(new MemoryCacheOptions());

    /// <param name="reads">The number of IDs that the database would read for a page.</param>
    /// <param name="length">The number of products in the list.</param>
    internal static bool IsWorthReading(long reads, int length) => Math.Min(reads, length) > Math.Max(MinReads, length / MaxReadFactor);

    /// <summary>Returns the IDs of all visible products, or of those in a category.</summary>
    internal ValueTask<List<int>> GetAsync(Sorting sort, string? category, bool endsWithSoldOut)
    {
        var copy = _lists.GetOrCreate(
            (sort, category, endsWithSoldOut),
            entry =>
            {
                entry.SlidingExpiration = MaxAge;
                return new VersionedCopy<List<int>>(
                    versions.ReadAsync,
                    () => versions.ReadWithVersionAsync(db => ReadAsync(db, sort, category, endsWithSoldOut)),
                    time
                )
                {
                    MaxAge = sort == Sorting.MostLiked ? MaxAgeByLikes : MaxAge,
                };
            }
        );
        return copy!.GetAsync();
    }

    public void Dispose() => _lists.Dispose();

    private static async Task<List<int>> ReadAsync(MainDbContext db, Sorting sort, string? name, bool endsWithSoldOut)
    {
        // The spellings of the category can change while its list is in use.
        var category = name is null ? null : await CatalogueSummary.ByCategory(db).ReadCategoryAsync(name, CancellationToken.None);
        var selection = new ProductSelection(db, sort, category) { EndsWithSoldOut = endsWithSoldOut };
        return await selection.ListAsync(0, int.MaxValue, CancellationToken.None);
    }
}

using System.ComponentModel.DataAnnotations;
using Main.Data.Browsing;
using ProductPlatform.Database.Changes;

namespace Main.Api.Catalogue.Memory;

internal sealed class CatalogueOptions
{
    internal const string SectionName = "Catalogue";

    /// <summary>The memory for the texts of the newest products. Those of the others are read from the database when a page shows them.</summary>
    [Range(0, 100_000)]
    public int Megabytes { get; set; } = 64;
}

/// <summary>A snapshot, and the position from which its likes continue.</summary>
internal sealed record CatalogueState(CatalogueSnapshot Snapshot, LikeCursor Likes);

/// <summary>Keeps a snapshot of the catalogue current (docs/decisions.md#the-shop-is-read-from-memory).</summary>
internal sealed class LiveCatalogue(VersionReader<MainDbContext> versions, IOptions<CatalogueOptions> options, TimeProvider time)
    : LiveCopy<MainDbContext, CatalogueState>(versions, time)
{
    /// <summary>With thousands, a complete read under load needs over 100 MiB more at its peak.</summary>
    private const int RowsPerQuery = 250;

    /// <summary>Older changes are taken as known after this many known ones. Otherwise, each request would check a whole import again.</summary>
    private const int KnownChanges = 256;

    /// <summary>Together with the second in the page cache, it stays below the two seconds of docs/shop.md#freshness.</summary>
    internal static readonly TimeSpan MaxLikeAge = TimeSpan.FromMilliseconds(750);

    private readonly TimeProvider _time = time;

    protected override int MinLongList => 500;

    protected override TimeSpan ShortListAge => MaxLikeAge;

    private long MaxContentBytes => options.Value.Megabytes * 1024L * 1024;

    private DateTime Now => _time.GetUtcNow().UtcDateTime;

    /// <summary>Returns the products of a version or a later one, with the likes of at most <paramref name="likeAge"/> ago.</summary>
    internal async ValueTask<CatalogueSnapshot> GetSnapshotAsync(
        Func<Task<long>> readVersion,
        TimeSpan likeAge,
        CancellationToken cancellationToken
    ) => (await GetAsync(readVersion, likeAge, cancellationToken)).Snapshot;

    protected override int Count(CatalogueState copy) => copy.Snapshot.Count;

    protected override async Task<CatalogueState> LoadAsync(MainDbContext db)
    {
        var likes = await LikeCursor.StartAsync(db, Now, CancellationToken.None);
        var reader = new ListingReader(MaxContentBytes, Last?.Snapshot ?? CatalogueSnapshot.Empty);
        var snapshot = CatalogueSnapshot.Empty;
        var newest = int.MaxValue;
        while (true)
        {
            var listings = await reader.ReadAsync(db.ProductsDownFrom(newest).Take(RowsPerQuery));
            snapshot = snapshot.With(listings, gone: []);
            if (listings.Count < RowsPerQuery)
                return new CatalogueState(snapshot, likes);

            newest = listings[^1].Id - 1;
        }
    }

    protected override async Task<CatalogueState?> UpdateAsync(MainDbContext db, CatalogueState old, DateTime? since)
    {
        var snapshot = old.Snapshot;
        if ((since is { } last ? await FindChangedAsync(db, snapshot, last) : []) is not { } changed)
            return null;

        foreach (var ids in changed.Chunk(RowsPerQuery))
        {
            var replaced = snapshot.Find(ids).Sum(product => PackedContent.GetSize(product.Content));
            var reader = new ListingReader(MaxContentBytes - snapshot.ContentBytes + replaced, snapshot);
            var listings = await reader.ReadAsync(db.VisibleProducts(ids));
            snapshot = snapshot.With(listings, gone: ids.Except(listings.Select(product => product.Id)));
        }

        var (totals, likes) = await old.Likes.ReadAsync(db, Now, CancellationToken.None);
        List<Listing> liked = [];
        foreach (var total in totals)
        {
            if (snapshot.Find(total.Id) is { } product && product.Likes != total.Likes)
                liked.Add(product with { Likes = total.Likes });
        }

        return new CatalogueState(snapshot.With(liked, gone: []), likes);
    }

    /// <summary>
    /// Returns the products whose last change the snapshot lacks; null if they are too many. A change can have a time before the last read,
    /// because it is committed later than it is made, and by another clock.
    /// </summary>
    private static async Task<List<int>?> FindChangedAsync(MainDbContext db, CatalogueSnapshot snapshot, DateTime lastRead)
    {
        for (var limit = 2 * KnownChanges; limit < 2 * MaxChanges; limit *= 4)
        {
            var changes = await db.ReadLatestChangesAsync(lastRead - MaxDelay, limit, CancellationToken.None);
            if (changes.Count < limit || changes.TakeLast(KnownChanges).All(change => change.At < lastRead && IsKnown(change)))
                return [.. changes.Where(change => !IsKnown(change)).Select(change => change.Id)];
        }

        return null;

        bool IsKnown(ProductChange change) => snapshot.Find(change.Id)?.ChangedAt == (change.IsInShop ? change.At : null);
    }
}

using System.ComponentModel.DataAnnotations;
using ProductPlatform.Database.Changes;
using ProductPlatform.Search;

namespace Main.Api.Catalogue.Memory;

internal sealed class CatalogueOptions
{
    internal const string SectionName = "Catalogue";

    /// <summary>The memory for the texts of the newest products. Those of the others are read from the database when a page shows them.</summary>
    [Range(0, 100_000)]
    public int Megabytes { get; set; } = 64;

    /// <summary>The longest time for which <c>/ready</c> waits for the first pages. With zero, nothing is prepared before the first visitor.</summary>
    [Range(typeof(TimeSpan), "00:00:00", "01:00:00")]
    public TimeSpan WarmUpLimit { get; set; } = TimeSpan.FromMinutes(1);

    /// <summary>
    /// How often a product and a search are requested after that, so that .NET optimizes their code. The visitors of a quiet shop would need
    /// days for that. It must exceed the runtime's <c>TC_CallCountThreshold</c>.
    /// </summary>
    [Range(0, 100_000)]
    public int WarmUpViews { get; set; } = 75;
}

/// <summary>The products in the shop at one time, the indexes for their search, and the positions from which changes are read.</summary>
internal sealed record CatalogueState(
    CatalogueSnapshot Snapshot,
    TitleList Titles,
    DescriptionList Descriptions,
    ChangeCursor Changes,
    LikeCursor Likes
);

/// <summary>Keeps the catalogue in memory current (docs/contribute/decisions.md#the-shop-is-read-from-memory).</summary>
internal sealed class LiveCatalogue(CacheSource<MainDbContext> source, IOptions<CatalogueOptions> options)
    : LiveCache<MainDbContext, CatalogueState>(source)
{
    private long MaxContentBytes => options.Value.Megabytes * 1024L * 1024;

    private DateTime Now => Time.GetUtcNow().UtcDateTime;

    protected override async Task<CatalogueState> LoadAsync(MainDbContext db)
    {
        var changes = await ChangeCursor.StartAsync(db, Now, CancellationToken.None);
        var likes = await LikeCursor.StartAsync(db, Last?.Likes, Now, CancellationToken.None);
        var builder = new CatalogueBuilder(MaxContentBytes, Last?.Snapshot ?? CatalogueSnapshot.Empty);
        var titles = await TitleList.ReadAsync(builder.AddAllAsync(db));
        return new CatalogueState(builder.Snapshot, titles, builder.Descriptions, changes, likes);
    }

    protected override async Task<CatalogueState> ApplyChangesAsync(MainDbContext db, CatalogueState old, DateTime? since) =>
        await ApplyLikesAsync(db, since is null ? old : await ApplyProductsAsync(db, old));

    protected override bool IsFragmented(CatalogueState value) => value.Titles.IsFragmented;

    private async Task<CatalogueState> ApplyProductsAsync(MainDbContext db, CatalogueState old)
    {
        var (changes, next) = await old.Changes.ReadAsync(db, Now, CancellationToken.None);
        var missing = changes.Where(change => old.Snapshot.Find(change.Id)?.ChangedAt != (change.IsInShop ? change.At : null));
        var builder = new CatalogueBuilder(MaxContentBytes, old.Snapshot) { Snapshot = old.Snapshot, Descriptions = old.Descriptions };
        var titles = await builder.ReplaceAsync(db, missing.Select(change => change.Id));
        return new CatalogueState(builder.Snapshot, old.Titles.Apply(titles), builder.Descriptions, next, old.Likes);
    }

    private async Task<CatalogueState> ApplyLikesAsync(MainDbContext db, CatalogueState old)
    {
        var (totals, next) = await old.Likes.ReadAsync(db, Now, CancellationToken.None);
        List<Listing> liked = [];
        foreach (var total in totals)
        {
            if (old.Snapshot.Find(total.Id) is { } product && product.Likes != total.Likes)
                liked.Add(product with { Likes = total.Likes });
        }

        return old with
        {
            Snapshot = old.Snapshot.With(liked, gone: []),
            Likes = next,
        };
    }
}

using Main.Api.Catalogue;
using Main.Api.Likes;
using Main.Api.Storefront.Caching;
using Main.Data.Browsing;
using ProductPlatform.Catalogue;

namespace Main.Api.Storefront;

[SharedResponse]
internal sealed class ProductModel(MainDbContext db, CurrentSummary summary, Hearts hearts) : PageModel
{
    private const int MaxOthers = 4;

    internal Item Item { get; private set; } = null!;

    /// <summary>Other products, the next older ones first.</summary>
    internal IReadOnlyList<Item> Others { get; private set; } = [];

    /// <summary>Whether the other products are those of the same category.</summary>
    internal bool AreOthersRelated { get; private set; }

    internal bool IsLiked { get; private set; }

    /// <summary>The outcome of the like that redirected to this page. It is used when scripts are disabled.</summary>
    internal LikeMessage? Message { get; private set; }

    public async Task<IActionResult> OnGetAsync(int id, CancellationToken cancellationToken)
    {
        var products = await db.ReadWithOlderAsync(id, MaxOthers, cancellationToken);
        if (products is not [var product, .. var older] || product.Id != id)
            return NotFound();

        Item = Item.From(product);

        // Most products need no further query.
        if (older.Count(other => other.Category == product.Category) == MaxOthers)
            Others = older.ConvertAll(Item.From);
        else if (product.Category is { } name)
            Others = await FindOthersAsync(await summary.FindCategoryAsync(db, name, cancellationToken), cancellationToken);

        AreOthersRelated = product.Category is not null && Others.Count > 0;
        if (Others.Count == 0)
            Others = await FindOthersAsync(category: null, cancellationToken);

        IsLiked = (await hearts.FindAsync(HttpContext, [id])).Contains(id);
        Message = LikeMessage.Take(this);
        return Page();
    }

    private async Task<IReadOnlyList<Item>> FindOthersAsync(Category? category, CancellationToken cancellationToken)
    {
        var products = new ProductSelection(db, Sorting.Newest, category);
        var ids = await products.ListAfterAsync(Item.GetPosition(Sorting.Newest), MaxOthers, cancellationToken);
        if (ids.Count < MaxOthers)
            ids.AddRange((await products.ListAsync(0, MaxOthers - ids.Count, cancellationToken)).Where(id => id > Item.Id));
        return await Item.ReadAsync(db, ids, cancellationToken);
    }
}

using Main.Api.Storefront.Visitors;

namespace Main.Api.Storefront;

[ResponseCache(NoStore = true, Location = ResponseCacheLocation.None)]
internal sealed class ProductModel(MainDbContext db, Hearts hearts) : PageModel
{
    private const int MaxOthers = 4;

    internal Item Item { get; private set; } = null!;

    /// <summary>Other products, the next older ones first.</summary>
    internal IReadOnlyList<Item> Others { get; private set; } = [];

    internal bool IsLiked { get; private set; }

    /// <summary>The outcome of the like that redirected to this page. It is used when scripts are disabled.</summary>
    internal LikeMessage? Message { get; private set; }

    public async Task<IActionResult> OnGetAsync(int id, CancellationToken cancellationToken)
    {
        if (await Item.ReadAsync(db, [id], cancellationToken) is not [var item])
            return NotFound();

        Item = item;
        Others = await FindOthersAsync(id, cancellationToken);
        IsLiked = (await hearts.FindAsync(HttpContext, [id])).Contains(id);
        Message = LikeMessage.Take(this);
        return Page();
    }

    private async Task<IReadOnlyList<Item>> FindOthersAsync(int id, CancellationToken cancellationToken)
    {
        var products = Catalogue.SortedIds(db, Sorting.Newest);
        var older = products.Where(other => other < id).Take(MaxOthers);
        var newest = products.Where(other => other > id).Take(MaxOthers);
        List<int> ids = [.. await older.ToListAsync(cancellationToken), .. await newest.ToListAsync(cancellationToken)];
        return await Item.ReadAsync(db, [.. ids.Take(MaxOthers)], cancellationToken);
    }
}

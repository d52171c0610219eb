using Main.Data.Browsing;

namespace Main.Api.Likes;

/// <summary>Finds the products that the visitor of a request likes. It reads them once for the request.</summary>
internal sealed class Hearts(VisitorCookie cookie, MainDbContext db)
{
    private List<Heart>? _hearts;

    /// <summary>Returns those of <paramref name="products"/> that the visitor likes.</summary>
    internal async Task<HashSet<int>> FindAsync(HttpContext context, IEnumerable<int> products) =>
        [.. (await ReadAsync(context)).Select(heart => heart.ProductId).Intersect(products)];

    /// <summary>Returns all products that the visitor likes, including hidden ones, which can return to the shop.</summary>
    internal async Task<HashSet<int>> FindAllAsync(HttpContext context) => [.. (await ReadAsync(context)).Select(heart => heart.ProductId)];

    /// <summary>Returns all products in the shop that the visitor likes, the latest like first.</summary>
    internal async Task<List<int>> ListAsync(HttpContext context) =>
        [.. (await ReadAsync(context)).Where(heart => heart.IsInShop).Select(heart => heart.ProductId).Distinct()];

    private async ValueTask<List<Heart>> ReadAsync(HttpContext context) =>
        _hearts ??= [.. await ReadStoredAsync(context), .. await ReadUnsignedAsync(context)];

    private async Task<List<Heart>> ReadStoredAsync(HttpContext context) =>
        await cookie.FindAsync(context) is { } visitor ? await db.ReadHeartsAsync(visitor.Id, context.RequestAborted) : [];

    private async Task<List<Heart>> ReadUnsignedAsync(HttpContext context)
    {
        var ids = UnsignedHearts.From(context.Request).Filled.ToList();
        if (ids.Count == 0)
            return [];

        var inShop = await db.VisibleProducts(ids).Select(product => product.Id).ToHashSetAsync(context.RequestAborted);
        return ids.ConvertAll(id => new Heart(id, inShop.Contains(id)));
    }
}

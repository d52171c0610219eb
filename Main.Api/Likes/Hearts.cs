namespace Main.Api.Likes;

/// <summary>Finds the products that the visitor of a request likes.</summary>
internal sealed class Hearts(VisitorCookie cookie, MainDbContext db)
{
    /// <summary>Returns those of <paramref name="products"/> that the visitor likes.</summary>
    internal async Task<HashSet<int>> FindAsync(HttpContext context, List<int> products)
    {
        var liked = UnsignedHearts.From(context.Request).Filled.Intersect(products).ToHashSet();
        if (await cookie.FindAsync(context) is { } visitor)
        {
            var likes = db.Likes.Where(like => like.VisitorId == visitor.Id && products.Contains(like.ProductId));
            liked.UnionWith(await likes.Select(like => like.ProductId).ToListAsync(context.RequestAborted));
        }

        return liked;
    }

    /// <summary>Returns all products that the visitor likes, including hidden ones, which can return to the shop.</summary>
    internal async Task<HashSet<int>> FindAllAsync(HttpContext context)
    {
        var liked = UnsignedHearts.From(context.Request).Filled.ToHashSet();
        if (await cookie.FindAsync(context) is { } visitor)
        {
            liked.UnionWith(
                await db
                    .Likes.Where(like => like.VisitorId == visitor.Id)
                    .Select(like => like.ProductId)
                    .ToListAsync(context.RequestAborted)
            );
        }

        return liked;
    }

    /// <summary>Returns all products in the shop that the visitor likes, the latest like first.</summary>
    internal async Task<List<int>> ListAsync(HttpContext context)
    {
        var inShop = db.Products.Where(product => product.DeletedAt == null).Select(product => product.Id);
        var own = await cookie.FindAsync(context) is { } visitor
            ? await db
                .Likes.Where(like => like.VisitorId == visitor.Id && inShop.Contains(like.ProductId))
                .OrderByDescending(like => like.Id)
                .Select(like => like.ProductId)
                .ToListAsync(context.RequestAborted)
            : [];
        var unsigned = UnsignedHearts.From(context.Request).Filled.ToList();
        if (unsigned.Count == 0)
            return own;

        return [.. own.Union(unsigned.Intersect(await inShop.Where(id => unsigned.Contains(id)).ToListAsync(context.RequestAborted)))];
    }
}

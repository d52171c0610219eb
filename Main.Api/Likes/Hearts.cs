using Main.Api.Catalogue;

namespace Main.Api.Likes;

/// <summary>Finds the products that the visitor of a request likes. It reads them once for the request.</summary>
internal sealed class Hearts(VisitorCookie cookie, CatalogueReader catalogue, HeartReader stored)
{
    private List<int>? _products;

    /// <summary>Returns those of <paramref name="products"/> that the visitor likes.</summary>
    internal async Task<HashSet<int>> FindAsync(HttpContext context, IEnumerable<int> products) =>
        [.. (await ReadAsync(context)).Intersect(products)];

    /// <summary>Returns all products in the shop that the visitor likes, the latest like first.</summary>
    internal async Task<List<int>> ListAsync(HttpContext context)
    {
        var liked = await ReadAsync(context);
        var reading = await catalogue.GetAsync(context);
        return [.. reading.Snapshot.Find(liked.Distinct()).Select(product => product.Id)];
    }

    private async ValueTask<List<int>> ReadAsync(HttpContext context) =>
        _products ??= [.. await ReadStoredAsync(context), .. UnsignedHearts.From(context.Request).Filled];

    private async Task<List<int>> ReadStoredAsync(HttpContext context) =>
        await cookie.FindAsync(context) is { } visitor ? await stored.ReadAsync(visitor.Id, context.RequestAborted) : [];
}

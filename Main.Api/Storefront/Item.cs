namespace Main.Api.Storefront;

internal sealed record Item(int Id, string Title, string Image, int Likes)
{
    internal string Address => $"/products/{Id}";

    /// <summary>Reads the products with these IDs, in the order of the IDs. Deleted products are omitted.</summary>
    internal static async Task<IReadOnlyList<Item>> ReadAsync(
        MainDbContext db,
        IReadOnlyCollection<int> ids,
        CancellationToken cancellationToken
    )
    {
        var products = await db
            .Products.AsNoTracking()
            .Where(product => ids.Contains(product.Id) && product.DeletedAt == null)
            .Select(product => new Item(product.Id, product.Title, product.Image, product.Likes))
            .ToDictionaryAsync(item => item.Id, cancellationToken);
        return [.. ids.Where(products.ContainsKey).Select(id => products[id])];
    }
}

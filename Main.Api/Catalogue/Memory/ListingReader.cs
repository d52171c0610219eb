namespace Main.Api.Catalogue.Memory;

/// <summary>Reads the listings for one new snapshot. They get their content as long as there is memory for it.</summary>
/// <param name="freeBytes">The memory for the content.</param>
/// <param name="previous">The snapshot that is in use. The new one shares unchanged content with it.</param>
internal sealed class ListingReader(long freeBytes, CatalogueSnapshot previous)
{
    /// <summary>The products of a category share one string.</summary>
    private readonly Dictionary<string, string> _categories = [];

    /// <param name="products">A query with a limit.</param>
    internal async Task<List<Listing>> ReadAsync(IQueryable<Product> products)
    {
        var listings =
            freeBytes > 0 ? (await products.AsNoTracking().ToListAsync()).ConvertAll(Create) : await ReadWithoutContentAsync(products);
        return listings.ConvertAll(listing => listing with { Category = Share(listing.Category) });
    }

    private static Task<List<Listing>> ReadWithoutContentAsync(IQueryable<Product> products) =>
        products
            .Select(product => new Listing
            {
                Id = product.Id,
                Likes = product.Likes,
                Price = product.Price,
                Featured = product.Featured,
                IsSoldOut = product.SoldOut,
                Category = product.Category,
                ChangedAt = product.ChangedAt,
            })
            .ToListAsync();

    private Listing Create(Product product) =>
        new()
        {
            Id = product.Id,
            Likes = product.Likes,
            Price = product.Price,
            Featured = product.Featured,
            IsSoldOut = product.SoldOut,
            Category = product.Category,
            ChangedAt = product.ChangedAt,
            Content = Pack(product),
        };

    private byte[]? Pack(Product product)
    {
        var packed = PackedContent.Pack(product.Content);
        freeBytes -= PackedContent.GetSize(packed);
        if (freeBytes < 0)
            return null;

        return previous.Find(product.Id)?.Content is { } known && known.AsSpan().SequenceEqual(packed) ? known : packed;
    }

    private string? Share(string? category) =>
        category is null || _categories.TryAdd(category, category) ? category : _categories[category];
}

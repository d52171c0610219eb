using Main.Data.Browsing;
using ProductPlatform.Catalogue;

namespace Main.Api.Catalogue;

internal sealed record Item(int Id, ProductContent Content, int Likes)
{
    internal string Address => $"/products/{Id}";

    internal ProductDetails Details => Content.Details;

    /// <summary>The URL of the picture; null if the product has none.</summary>
    internal string? Picture => Content.Image == ProductContent.NoPicture ? null : PictureAddress.Parse(Content.Image);

    internal ProductPosition Position => new(Id, Likes, Details.Price);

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
            .ToDictionaryAsync(product => product.Id, product => new Item(product.Id, product.Content, product.Likes), cancellationToken);
        return [.. ids.Where(products.ContainsKey).Select(id => products[id])];
    }
}

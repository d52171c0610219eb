using Main.Api.Catalogue.Memory;
using Main.Data.Browsing;
using ProductPlatform.Catalogue;

namespace Main.Api.Catalogue;

/// <param name="Content">Can lack the attributes.</param>
internal sealed record Item(int Id, ProductContent Content, int Likes, IEnumerable<ProductAttribute> Attributes)
{
    /// <inheritdoc cref="Product.PublishedAt"/>
    internal DateTime? PublishedAt { get; init; }

    internal string Address => $"/products/{Id}";

    internal ProductDetails Details => Content.Details;

    /// <summary>The URL of the first picture; null if the product has none.</summary>
    internal string? Picture => Pictures.FirstOrDefault();

    /// <summary>The URLs of all pictures that a page can show.</summary>
    internal IEnumerable<string> Pictures =>
        Content.GetPictures().Where(image => image != ProductContent.NoPicture).Select(PictureAddress.Parse).OfType<string>();

    internal bool IsSoldOut => Content.Display.SoldOut;

    /// <summary>Returns the attributes in the shop's order.</summary>
    internal List<ProductAttribute> ArrangeAttributes(ShopIdentity shop) => shop.ArrangeAttributes(Attributes, attribute => attribute.Name);

    internal static Item From(Product product) =>
        new(product.Id, product.Content, product.Likes, product.Content.Details.Attributes) { PublishedAt = product.PublishedAt };

    /// <summary>Reads the products with these IDs from the database, in the order of the IDs. Deleted products are omitted.</summary>
    internal static async Task<IReadOnlyList<Item>> ReadAsync(
        MainDbContext db,
        IReadOnlyCollection<int> ids,
        CancellationToken cancellationToken
    )
    {
        if (ids.Count == 0)
            return [];

        var products = await db.VisibleProducts(ids.Distinct())
            .AsNoTracking()
            .ToDictionaryAsync(product => product.Id, From, cancellationToken);
        return [.. ids.Where(products.ContainsKey).Select(id => products[id])];
    }
}

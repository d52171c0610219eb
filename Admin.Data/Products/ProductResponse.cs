using System.Globalization;

namespace Admin.Data.Products;

// Version 2 of the API and the webhooks share this format.

/// <summary>A product with all its fields. A missing value is null.</summary>
/// <param name="Price">An exact decimal number in the shop's currency, such as "19.90".</param>
/// <param name="UpdatedAt">The time of the last change. Likes don't count as changes.</param>
/// <param name="Gallery">The addresses of the pictures after `image`.</param>
/// <param name="Featured">The place at the start of the home page, from 1.</param>
/// <param name="FormerPrice">The price before a reduction. The shop shows it only while it is higher than `price`.</param>
/// <param name="Reserved">Whether a buyer has asked for the product. `soldOut` takes precedence.</param>
/// <param name="Attributes">The owner's own facts, such as {"Material":["Teak","Brass"]}.</param>
/// <param name="Version">Increases with each change, but not with likes. It is the `x-version` of the product's last event.</param>
public sealed record ProductResponse(
    int Id,
    string Title,
    string Image,
    string? Description,
    string? Price,
    string? Link,
    string? Sku,
    string? Category,
    bool Visible,
    ulong Likes,
    DateTime CreatedAt,
    DateTime UpdatedAt,
    IReadOnlyList<string> Gallery,
    bool SoldOut,
    int? Featured,
    string? FormerPrice,
    bool Reserved,
    IReadOnlyDictionary<string, IReadOnlyList<string>> Attributes,
    long Version
)
{
    public static ProductResponse From(Product product) =>
        new(
            product.Id,
            product.Title,
            product.Image,
            product.Description,
            product.Price?.ToString(CultureInfo.InvariantCulture),
            product.Link,
            product.Sku,
            product.Category,
            !product.IsHidden,
            product.Likes,
            DateTime.SpecifyKind(product.CreatedAt, DateTimeKind.Utc),
            DateTime.SpecifyKind(product.UpdatedAt, DateTimeKind.Utc),
            product.Content.Display.Gallery,
            product.SoldOut,
            product.Featured,
            product.FormerPrice?.ToString(CultureInfo.InvariantCulture),
            product.Reserved,
            product.Content.Details.Attributes.ToDictionary(),
            product.Version
        );
}

using System.Globalization;

namespace Admin.Data.Products;

// Version 2 of the API and the webhooks share this format.

/// <summary>A product with all its fields. A missing value is null.</summary>
/// <param name="Price">An exact decimal number in the shop's currency, such as "19.90".</param>
/// <param name="UpdatedAt">The time of the last change. Likes don't count as changes.</param>
/// <param name="Gallery">The addresses of the pictures after `image`.</param>
/// <param name="Featured">The place at the start of the home page, from 1.</param>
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
    int? Featured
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
            product.Featured
        );
}

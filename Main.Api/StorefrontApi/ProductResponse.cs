using Main.Api.Catalogue;

namespace Main.Api.StorefrontApi;

/// <summary>A product of the shop. A missing value is null.</summary>
/// <param name="Image">The address of the picture. It can be relative to the shop.</param>
/// <param name="Description">Plain text with line breaks.</param>
/// <param name="Price">An exact decimal number in the shop's currency, such as "19.90".</param>
/// <param name="Link">The http or https address at which visitors buy the product or ask about it.</param>
internal sealed record ProductResponse(
    int Id,
    string Title,
    string Image,
    string? Description,
    string? Price,
    string? Link,
    string? Sku,
    string? Category,
    int Likes
)
{
    internal static ProductResponse From(Item item) =>
        new(
            item.Id,
            item.Content.Title,
            item.Content.Image,
            item.Details.Description,
            item.Details.Price?.ToString(CultureInfo.InvariantCulture),
            item.Details.Link,
            item.Details.Sku,
            item.Details.Category,
            item.Likes
        );
}

using Main.Api.Catalogue;
using Main.Api.Languages;
using Main.Api.Storefront;
using ProductPlatform.Catalogue;

namespace Main.Api.StorefrontApi;

/// <summary>A product of the shop. A missing value is null.</summary>
/// <param name="Image">The address of the picture. It can be relative to the shop.</param>
/// <param name="Description">Plain text with line breaks.</param>
/// <param name="Price">An exact decimal number in the shop's currency, such as "19.90". A sold single piece has none.</param>
/// <param name="Link">The product's own http, https, mailto or tel address. Show `button`, which also follows the shop's settings.</param>
/// <param name="Gallery">The addresses of the pictures after `image`.</param>
/// <param name="SoldOut">Whether visitors can no longer buy the product.</param>
/// <param name="Featured">The place at the start of the home page, from 1.</param>
/// <param name="FormerPrice">The price before a reduction. Show it only while it is higher than `price`.</param>
/// <param name="Reserved">Whether a buyer has asked for the product. `soldOut` takes precedence.</param>
/// <param name="PublishedAt">The time at which the shop first showed the product; null if that isn't recorded.</param>
/// <param name="Attributes">The owner's own facts in the shop's order, such as {"Material":["Teak","Brass"]}.</param>
/// <param name="Button">The link with which the product's page offers to buy or to ask, in the shop's language.</param>
/// <param name="Pictures">The pictures of `image` and `gallery` that the product's page shows.</param>
internal sealed record ProductResponse(
    int Id,
    string Title,
    string Image,
    string? Description,
    string? Price,
    string? Link,
    string? Sku,
    string? Category,
    int Likes,
    IReadOnlyList<string> Gallery,
    bool SoldOut,
    int? Featured,
    string? FormerPrice,
    bool Reserved,
    DateTime? PublishedAt,
    IReadOnlyDictionary<string, IReadOnlyList<string>> Attributes,
    LinkResponse? Button,
    IReadOnlyList<PictureResponse> Pictures
)
{
    internal static List<ProductResponse> From(IEnumerable<Item> items, ShopIdentity shop, HttpRequest request)
    {
        // All clients share the cached response, so its language can't depend on the request.
        PageLanguage.ApplyOwn(shop);
        return [.. items.Select(item => From(item, shop, request))];
    }

    private static ProductResponse From(Item item, ShopIdentity shop, HttpRequest request) =>
        new(
            item.Id,
            item.Content.Title,
            item.Content.Image,
            item.Details.Description,
            Format(item.Details.Price, item, shop),
            item.Details.Link,
            item.Details.Sku,
            item.Details.Category,
            item.Likes,
            item.Content.Display.Gallery,
            item.Content.Display.SoldOut,
            item.Content.Display.Featured,
            Format(item.Details.FormerPrice, item, shop),
            item.Content.Display.Reserved,
            item.PublishedAt is { } time ? DateTime.SpecifyKind(time, DateTimeKind.Utc) : null,
            new OrderedDictionary<string, IReadOnlyList<string>>(
                item.ArrangeAttributes(shop).Select(attribute => KeyValuePair.Create(attribute.Name, attribute.Values))
            ),
            Offer.Find(item, shop, request) is { } offer ? new LinkResponse(offer.Link, offer.Text) : null,
            [.. item.Pictures.Select(PictureResponse.From)]
        );

    private static string? Format(decimal? price, Item item, ShopIdentity shop) =>
        shop.HidesPrice(item.Content.Display.SoldOut) ? null : price?.ToString(CultureInfo.InvariantCulture);
}

/// <summary>The addresses of a picture, which can be relative to the shop. They differ only for an uploaded picture.</summary>
/// <param name="Small">For lists and thumbnails.</param>
/// <param name="Medium">For phones, and for lists on dense screens.</param>
internal sealed record PictureResponse(string Small, string Medium, string Large)
{
    internal static PictureResponse From(string address)
    {
        var photo = new Photo(address);
        return new PictureResponse(photo.Small, photo.Medium, photo.Large);
    }
}

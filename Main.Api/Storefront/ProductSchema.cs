using System.Text.Json.Nodes;
using Main.Api.Catalogue;
using Microsoft.AspNetCore.Html;
using ProductPlatform.Catalogue;

namespace Main.Api.Storefront;

/// <summary>Describes a product for search engines, as a schema.org Product in JSON-LD.</summary>
internal static class ProductSchema
{
    /// <returns>Null without a price, because search engines report a product without an offer as an error.</returns>
    internal static HtmlString? Create(Item item, ShopIdentity shop, HttpRequest request)
    {
        if (shop.FindShownPrice(item.Content) is not var (price, former))
            return null;

        var offer = DescribePrice("Offer", price, shop);
        offer["availability"] = item.Content.Display.GetAvailability() switch
        {
            Availability.SoldOut => "https://schema.org/SoldOut",
            // Google's merchant listings don't know the value Reserved.
            Availability.Reserved => "https://schema.org/LimitedAvailability",
            _ => "https://schema.org/InStock",
        };
        offer["url"] = AbsoluteUrl.Create(request, item.Address);
        if (former is { } struck)
        {
            var specification = DescribePrice("UnitPriceSpecification", struck, shop);
            specification["priceType"] = "https://schema.org/StrikethroughPrice";
            offer["priceSpecification"] = specification;
        }

        Dictionary<string, JsonNode?> members = new()
        {
            ["@context"] = "https://schema.org",
            ["@type"] = "Product",
            ["name"] = item.Content.Title,
            ["image"] = DescribePictures(item, request),
            ["description"] = DescriptionText.ToPlain(item.Details.Description),
            ["sku"] = item.Details.Sku is { } sku ? RemoveWhiteSpace(sku) : null,
            ["category"] = item.Details.Category,
            ["additionalProperty"] = DescribeAttributes(item, shop),
            ["offers"] = offer,
        };

        // The default encoder escapes < and >, so no text can end the script element.
        return new HtmlString(new JsonObject(members.Where(member => member.Value is not null)).ToJsonString());
    }

    private static JsonObject DescribePrice(string type, decimal price, ShopIdentity shop) =>
        new()
        {
            ["@type"] = type,
            ["price"] = price.ToString(CultureInfo.InvariantCulture),
            ["priceCurrency"] = shop.Currency,
        };

    private static JsonArray? DescribeAttributes(Item item, ShopIdentity shop)
    {
        JsonNode?[] properties =
        [
            .. from attribute in item.ArrangeAttributes(shop)
            from value in attribute.Values
            select new JsonObject
            {
                ["@type"] = "PropertyValue",
                ["name"] = attribute.Name,
                ["value"] = value,
            },
        ];
        return properties.Length > 0 ? new JsonArray(properties) : null;
    }

    private static JsonNode? DescribePictures(Item item, HttpRequest request)
    {
        JsonNode?[] pictures = [.. item.Pictures.Select(picture => JsonValue.Create(AbsoluteUrl.Create(request, picture)))];
        return pictures.Length > 1 ? new JsonArray(pictures) : pictures.FirstOrDefault();
    }

    /// <summary>Google's merchant listings refuse a SKU with white space.</summary>
    private static string RemoveWhiteSpace(string sku) => string.Concat(sku.Where(letter => !char.IsWhiteSpace(letter)));
}

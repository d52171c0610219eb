using System.Text.Json.Nodes;
using Main.Api.Catalogue;
using Microsoft.AspNetCore.Html;

namespace Main.Api.Storefront;

/// <summary>Describes a product for search engines, as a schema.org Product in JSON-LD.</summary>
internal static class ProductSchema
{
    /// <returns>Null without a price, because search engines report a product without an offer as an error.</returns>
    internal static HtmlString? Create(Item item, string currency, HttpRequest request)
    {
        if (item.Details.Price is not { } price)
            return null;

        Dictionary<string, JsonNode?> members = new()
        {
            ["@context"] = "https://schema.org",
            ["@type"] = "Product",
            ["name"] = item.Content.Title,
            ["image"] = DescribePictures(item, request),
            ["description"] = item.Details.Description,
            ["sku"] = item.Details.Sku is { } sku ? RemoveWhiteSpace(sku) : null,
            ["category"] = item.Details.Category,
            ["offers"] = new JsonObject
            {
                ["@type"] = "Offer",
                ["price"] = price.ToString(CultureInfo.InvariantCulture),
                ["priceCurrency"] = currency,
                ["availability"] = item.IsSoldOut ? "https://schema.org/SoldOut" : "https://schema.org/InStock",
                ["url"] = AbsoluteUrl.Create(request, item.Address),
            },
        };

        // The default encoder escapes < and >, so no text can end the script element.
        return new HtmlString(new JsonObject(members.Where(member => member.Value is not null)).ToJsonString());
    }

    private static JsonNode? DescribePictures(Item item, HttpRequest request)
    {
        JsonNode?[] pictures = [.. item.Pictures.Select(picture => JsonValue.Create(AbsoluteUrl.Create(request, picture)))];
        return pictures.Length > 1 ? new JsonArray(pictures) : pictures.FirstOrDefault();
    }

    /// <summary>Google's merchant listings refuse a SKU with white space.</summary>
    private static string RemoveWhiteSpace(string sku) => string.Concat(sku.Where(letter => !char.IsWhiteSpace(letter)));
}

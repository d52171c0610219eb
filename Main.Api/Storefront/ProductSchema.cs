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
            ["image"] = item.Picture is { } picture ? AbsoluteUrl.Create(request, picture) : null,
            ["description"] = item.Details.Description,
            ["sku"] = item.Details.Sku,
            ["category"] = item.Details.Category,
            ["offers"] = new JsonObject
            {
                ["@type"] = "Offer",
                ["price"] = price.ToString(CultureInfo.InvariantCulture),
                ["priceCurrency"] = currency,
                ["url"] = AbsoluteUrl.Create(request, item.Address),
            },
        };

        // The default encoder escapes < and >, so no text can end the script element.
        return new HtmlString(new JsonObject(members.Where(member => member.Value is not null)).ToJsonString());
    }
}

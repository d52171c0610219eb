using System.Text.Json;
using System.Text.Json.Nodes;

namespace ProductPlatform.Catalogue;

/// <summary>The rule for all settings of the shop: a member that an event or a stored document lacks keeps its value.</summary>
public static class ShopMembers
{
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    private static readonly string[] InIdentityColumn = ["name", "currency", "tagline", "logo", "accent", "linkText", "footerLinks"];
    private static readonly string[] InOwnColumns = ["hidesName", "tileShape", "defaultLink", "countsVisits", "priceNote"];

    /// <summary>Returns the identity with the members of a JSON object. Unknown ones are ignored.</summary>
    /// <exception cref="JsonException">A member has the wrong type.</exception>
    public static ShopIdentity With(this ShopIdentity shop, JsonElement members)
    {
        var all = ToJson(shop);
        foreach (var member in members.EnumerateObject())
        {
            if (all.ContainsKey(member.Name))
                all[member.Name] = JsonSerializer.SerializeToNode(member.Value);
        }

        return all.Deserialize<ShopIdentity>(Json)!;
    }

    /// <summary>Returns all members as a JSON object.</summary>
    public static JsonElement ToMembers(this ShopIdentity shop) => JsonSerializer.SerializeToElement(shop, Json);

    /// <summary>Takes back a change. A member gets its previous value if it still has the one that the change wrote.</summary>
    public static ShopIdentity Undo(this ShopIdentity shop, JsonElement previous, JsonElement written)
    {
        var current = shop.ToMembers();
        var returning = previous
            .EnumerateObject()
            .Where(member =>
                current.TryGetProperty(member.Name, out var value) && JsonElement.DeepEquals(value, written.GetProperty(member.Name))
            );
        return shop.With(JsonSerializer.SerializeToElement(returning.ToDictionary(member => member.Name, member => member.Value)));
    }

    /// <summary>Whether a member is stored outside the column <c>settings</c>. This list never grows.</summary>
    public static bool IsBasic(string name) => InIdentityColumn.Contains(name) || InOwnColumns.Contains(name);

    /// <summary>Returns an identity with only the members of the column <c>identity</c>.</summary>
    public static ShopIdentity SelectForIdentityColumn(ShopIdentity shop) =>
        ShopIdentity.Default.With(
            JsonSerializer.SerializeToElement(ToJson(shop).IntersectBy(InIdentityColumn, member => member.Key).ToDictionary())
        );

    /// <summary>Returns the column <c>settings</c>: the other members that have a value, also those that a later version has stored.</summary>
    public static string? UpdateSettingsColumn(string? stored, ShopIdentity shop)
    {
        var settings = JsonNode.Parse(stored ?? "{}")!.AsObject();
        var defaults = ToJson(ShopIdentity.Default);
        foreach (var (name, value) in ToJson(shop).Where(member => !IsBasic(member.Key)))
        {
            if (JsonNode.DeepEquals(value, defaults[name]))
                settings.Remove(name);
            else
                settings[name] = value?.DeepClone();
        }

        return settings.Count == 0 ? null : settings.ToJsonString();
    }

    private static JsonObject ToJson(ShopIdentity shop) => JsonSerializer.SerializeToNode(shop, Json)!.AsObject();
}

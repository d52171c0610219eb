using System.Text.Json;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Messaging.Contracts;

/// <summary>The values of a <see cref="ProductDisplay"/> that a message contains. Null keeps the stored value.</summary>
/// <param name="HasFeatured">Whether the message has the member, whose value can be null.</param>
public sealed record DisplayMembers(Gallery? Gallery, bool? SoldOut, bool HasFeatured, int? Featured)
{
    public static readonly DisplayMembers None = new(null, null, false, null);

    public ProductDisplay ApplyTo(ProductDisplay stored) =>
        new()
        {
            Gallery = Gallery ?? stored.Gallery,
            SoldOut = SoldOut ?? stored.SoldOut,
            Featured = HasFeatured ? Featured : stored.Featured,
        };

    /// <summary>An old producer can use these names for values of its own, so a member of another type is ignored.</summary>
    /// <exception cref="InvalidMessageException">A member has the right type and an invalid value.</exception>
    internal static DisplayMembers Read(JsonElement details)
    {
        var soldOut = Find(details, "soldOut");
        var featured = Find(details, "featured");
        return new DisplayMembers(
            ReadGallery(Find(details, "gallery")),
            soldOut.ValueKind is JsonValueKind.True or JsonValueKind.False ? soldOut.GetBoolean() : null,
            featured.ValueKind is JsonValueKind.Number or JsonValueKind.Null,
            featured.ValueKind == JsonValueKind.Number ? ReadPlace(featured) : null
        );
    }

    private static JsonElement Find(JsonElement details, string name) => details.TryGetProperty(name, out var member) ? member : default;

    private static int ReadPlace(JsonElement featured) =>
        featured.TryGetInt32(out var place) && place > 0
            ? place
            : throw new InvalidMessageException("'details.featured' is not null or a whole number from 1.");

    private static Gallery? ReadGallery(JsonElement member)
    {
        if (member.ValueKind != JsonValueKind.Array || member.EnumerateArray().Any(picture => picture.ValueKind != JsonValueKind.String))
            return null;

        var gallery = new Gallery(member.EnumerateArray().Select(picture => picture.GetString()!));
        return
            gallery.Count <= Catalogue.Gallery.MaxCount
            && gallery.All(picture => picture.Length > 0 && !ProductRules.Image.Check(picture).Any())
            ? gallery
            : throw new InvalidMessageException(
                $"'details.gallery' must have up to {Catalogue.Gallery.MaxCount} addresses of up to {ProductRules.Image.MaxLength} characters."
            );
    }
}

using System.Text.Json.Serialization;

namespace ProductPlatform.Catalogue;

/// <summary>
/// The optional fields of a product, which the Python services don't have. A missing value is null, never an empty text.
/// Lengths are in Unicode code points. <see cref="ProductMembers"/> declares their rules and names.
/// </summary>
public sealed record ProductDetails
{
    public const int MaxDescriptionLength = 5000;
    public const int MaxLinkLength = 2000;
    public const int MaxSkuLength = 100;
    public const int MaxCategoryLength = 100;

    public static readonly ProductDetails None = new();

    /// <summary>Plain text with line breaks.</summary>
    public string? Description { get; init; }

    /// <summary>The price in the shop's currency.</summary>
    public decimal? Price
    {
        get;
        init => field = value is { } price ? Prices.Normalize(price) : null;
    }

    /// <summary>The price before a reduction. It can have any value, but the shop shows it only while it is higher.</summary>
    public decimal? FormerPrice
    {
        get;
        init => field = value is { } price ? Prices.Normalize(price) : null;
    }

    /// <summary>Only Admin has it, so it is in no message, export or hash.</summary>
    [JsonIgnore]
    public decimal? PriceBeforeSale { get; init; }

    /// <summary>The http, https, mailto or tel address at which visitors buy the product or ask about it.</summary>
    public string? Link { get; init; }

    /// <summary>The shop's own reference, which is unique without regard to case.</summary>
    public string? Sku { get; init; }

    public string? Category { get; init; }

    [JsonIgnore]
    public ProductAttributes Attributes
    {
        get => FilledAttributes ?? ProductAttributes.Empty;
        init => FilledAttributes = value.IsEmpty ? null : value;
    }

    /// <summary>Null without attributes, so that JSON can leave them out like the other missing values.</summary>
    [JsonInclude, JsonPropertyName("attributes")]
    private ProductAttributes? FilledAttributes { get; init; }

    /// <summary>Returns the former price; null unless it is higher than the price.</summary>
    public decimal? FindStruckPrice() => FormerPrice > Price ? FormerPrice : null;

    public Pricing GetPricing() => new(Price, FormerPrice, PriceBeforeSale);

    public ProductDetails With(Pricing pricing) =>
        this with
        {
            Price = pricing.Price,
            FormerPrice = pricing.Former,
            PriceBeforeSale = pricing.BeforeSale,
        };

    /// <summary>Whether a text is a web, email or phone address that a page can link safely.</summary>
    public static bool IsLink(string text) => IsWebLink(text) || IsContactLink(text);

    public static bool IsContactLink(string? text) =>
        text?.Split(':', 2) is ["mailto" or "tel", { Length: > 0 }] && !text.Any(char.IsControl);

    public static bool IsWebLink(string text) =>
        (text.StartsWith("https://", StringComparison.OrdinalIgnoreCase) || text.StartsWith("http://", StringComparison.OrdinalIgnoreCase))
        && !text.Any(char.IsControl)
        && Uri.TryCreate(text, UriKind.Absolute, out _);
}

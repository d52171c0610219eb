using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using ProductPlatform.Catalogue;
using ProductPlatform.Web.Versioned;

namespace Admin.Api.V2;

// The types of requests must be public. AddValidation skips other types without a warning.

/// <summary>A new product, or the replacement of one.</summary>
public sealed class ProductRequest : ProductFields
{
    [Required(ErrorMessage = "Enter a title."), Text(nameof(ProductRules.Title))]
    public string Title
    {
        get;
        init => field = SupplyTitle(value);
    } = "";

    /// <summary>Returns the content after a PUT. As in an import, a product keeps its picture if none is supplied.</summary>
    /// <param name="sku">The SKU of the path, which only a new product takes over.</param>
    internal ProductContent Replace(ProductContent current, string sku)
    {
        // Don't add fields to this list. Clients that don't know them would erase them.
        var cleared = current.Details with
        {
            Description = null,
            Price = null,
            Link = null,
            Category = null,
        };
        var replaced = ApplyTo(current with { Details = cleared }, current.Details.GetPricing());
        return ProductRules.Sku.Write(replaced, Sku ?? current.Details.Sku ?? sku);
    }
}

/// <summary>A JSON Merge Patch: an absent field keeps its value, and null clears it.</summary>
public sealed class ProductPatchRequest : ProductFields
{
    [MinLength(1, ErrorMessage = "Enter a title, or omit the field to keep it."), Text(nameof(ProductRules.Title))]
    public string? Title
    {
        get;
        init => field = SupplyTitle(value);
    }
}

/// <summary>The optional fields of a request. Each setter records a change, which distinguishes a field that is null from an absent one.</summary>
public abstract class ProductFields
{
    private readonly List<ProductPatch> _changes = [];

    /// <summary>The address of the picture. A product without one shows a placeholder.</summary>
    [Text(nameof(ProductRules.Image))]
    public string? Image
    {
        get;
        init => field = Supply(value, (content, text) => content with { Image = text ?? ProductContent.NoPicture });
    }

    /// <summary>Plain text with line breaks.</summary>
    [Text(nameof(ProductRules.Description))]
    public string? Description
    {
        get;
        init => field = Supply(value, ProductRules.Description.Write);
    }

    /// <summary>An exact decimal number in the shop's currency, such as "19.90". A JSON number is also accepted.</summary>
    [Price, JsonConverter(typeof(NumberAsTextConverter))]
    public string? Price
    {
        get;
        init => field = Supply(value, (content, text) => content with { Details = content.Details with { Price = Prices.Parse(text) } });
    }

    /// <summary>The http, https, mailto or tel address at which visitors buy the product or ask about it.</summary>
    [Text(nameof(ProductRules.Link))]
    public string? Link
    {
        get;
        init => field = Supply(value, ProductRules.Link.Write);
    }

    /// <summary>Your own reference, which is unique without regard to case.</summary>
    [Text(nameof(ProductRules.Sku))]
    public string? Sku
    {
        get;
        init => field = Supply(value, ProductRules.Sku.Write);
    }

    [Text(nameof(ProductRules.Category))]
    public string? Category
    {
        get;
        init => field = Supply(value, ProductRules.Category.Write);
    }

    /// <summary>The addresses of the pictures after `image`, in their order.</summary>
    [Gallery]
    public string[]? Gallery
    {
        get;
        init
        {
            string[] pictures = [.. (value ?? []).Select(picture => TextRule.Clean(picture) ?? "")];
            _changes.Add(content => content with { Display = content.Display with { Gallery = new(pictures) } });
            field = pictures;
        }
    }

    /// <summary>A product that is sold out keeps its page and its hearts, and has no link button.</summary>
    public bool? SoldOut
    {
        get;
        init
        {
            _changes.Add(content => content with { Display = content.Display with { SoldOut = value == true } });
            field = value;
        }
    }

    /// <summary>The place at the start of the home page.</summary>
    [Range(1, int.MaxValue, ErrorMessage = "Use a place from 1, or null.")]
    public int? Featured
    {
        get;
        init
        {
            _changes.Add(content => content with { Display = content.Display with { Featured = value } });
            field = value;
        }
    }

    /// <summary>The price before a reduction, like `price`. The shop shows it only while it is higher.</summary>
    [Price, JsonConverter(typeof(NumberAsTextConverter))]
    public string? FormerPrice
    {
        get;
        init =>
            field = Supply(value, (content, text) => content with { Details = content.Details with { FormerPrice = Prices.Parse(text) } });
    }

    /// <summary>A reserved product keeps its place, its hearts and its button. `soldOut` takes precedence.</summary>
    public bool? Reserved
    {
        get;
        init
        {
            _changes.Add(content => content with { Display = content.Display with { Reserved = value == true } });
            field = value;
        }
    }

    /// <summary>Whether the shop shows the product. Without this field, a new product is visible and an existing one stays as it is.</summary>
    public bool Visible
    {
        get => IsHidden != true;
        init => IsHidden = !value;
    }

    internal bool? IsHidden { get; private init; }

    /// <summary>Returns the content with the supplied fields.</summary>
    internal ProductContent ApplyTo(ProductContent current) => ApplyTo(current, current.Details.GetPricing());

    private protected ProductContent ApplyTo(ProductContent start, Pricing stored)
    {
        var changed = _changes.Aggregate(start, (content, change) => change(content));
        var pricing = stored.Store(changed.Details.Price, changed.Details.FormerPrice);
        return pricing == stored ? changed : changed.With(pricing);
    }

    private protected string SupplyTitle(string? value) => Supply(value, (content, text) => content with { Title = text ?? "" }) ?? "";

    private string? Supply(string? value, Func<ProductContent, string?, ProductContent> change)
    {
        var text = TextRule.Clean(value);
        _changes.Add(content => change(content, text));
        return text;
    }
}

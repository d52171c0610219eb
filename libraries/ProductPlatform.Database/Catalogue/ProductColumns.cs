using System.ComponentModel.DataAnnotations;
using System.ComponentModel.DataAnnotations.Schema;
using System.Text.Json;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Database.Catalogue;

/// <summary>
/// Stores a <see cref="ProductContent"/> with one column per field. Queries use the columns, and changes replace the content.
/// The content isn't mapped as a complex type, because EF Core 9 can't index the properties of one.
/// </summary>
public abstract class ProductColumns
{
    [NotMapped]
    public ProductContent Content { get; set; } = ProductContent.Empty;

    [MaxLength(ProductContent.MaxTextLength)]
    public string Title
    {
        get => Content.Title;
        init => Content = Content with { Title = value };
    }

    [MaxLength(ProductContent.MaxTextLength)]
    public string Image
    {
        get => Content.Image;
        init => Content = Content with { Image = value };
    }

    public string? Description
    {
        get => Details.Description;
        init => Details = Details with { Description = value };
    }

    public decimal? Price
    {
        get => Details.Price;
        init => Details = Details with { Price = value };
    }

    public decimal? FormerPrice
    {
        get => Details.FormerPrice;
        init => Details = Details with { FormerPrice = value };
    }

    [NotMapped]
    public string? Link
    {
        get => Details.Link;
        init => Details = Details with { Link = value };
    }

    [Column("link", TypeName = "text")]
    public string? WebLink
    {
        get => ProductDetails.IsContactLink(Link) ? null : Link;
        init => Details = Details with { Link = value ?? Link };
    }

    /// <summary>A mailto or tel link. Version 1.4.0 couldn't change or remove one in the column of web links.</summary>
    [Column(TypeName = "text")]
    public string? ContactLink
    {
        get => ProductDetails.IsContactLink(Link) ? Link : null;
        init => Details = Details with { Link = Link ?? value };
    }

    public string? Sku
    {
        get => Details.Sku;
        init => Details = Details with { Sku = value };
    }

    public string? Category
    {
        get => Details.Category;
        init => Details = Details with { Category = value };
    }

    /// <summary>The gallery as a JSON array; null if it is empty.</summary>
    [Column("gallery", TypeName = "text")]
    public string? GalleryJson
    {
        get => Display.Gallery.Count == 0 ? null : JsonSerializer.Serialize<IReadOnlyList<string>>(Display.Gallery);
        init => Display = Display with { Gallery = value is null ? Gallery.Empty : new(JsonSerializer.Deserialize<string[]>(value)!) };
    }

    /// <summary>The attributes as a JSON object; null if there are none.</summary>
    [Column("attributes", TypeName = "text")]
    public string? AttributesJson
    {
        get => Details.Attributes.IsEmpty ? null : Details.Attributes.ToString();
        init => Content = value == AttributesJson ? Content : ProductMembers.Attributes.Write(Content, ProductAttributes.FromStored(value));
    }

    public bool SoldOut
    {
        get => Display.SoldOut;
        init => Display = Display with { SoldOut = value };
    }

    public int? Featured
    {
        get => Display.Featured;
        init => Display = Display with { Featured = value };
    }

    public bool Reserved
    {
        get => Display.Reserved;
        init => Display = Display with { Reserved = value };
    }

    /// <summary>Most products share the default, which saves an object for each row that is read.</summary>
    private ProductDisplay Display
    {
        get => Content.Display;
        set => Content = value == Content.Display ? Content : Content with { Display = value };
    }

    private ProductDetails Details
    {
        get => Content.Details;
        set => Content = Content with { Details = value };
    }

    /// <summary>The column of a text or a number without a property above. A query can use <c>(decimal?)product["Weight"]</c>.</summary>
    public object? this[string name]
    {
        get =>
            ProductMembers.Get(name) switch
            {
                TextMember text => text.Read(Content),
                NumberMember number => number.Read(Content),
                _ => throw new ArgumentException($"The field '{name}' is no text or number.", nameof(name)),
            };
        init =>
            Content = ProductMembers.Get(name) switch
            {
                TextMember text => text.Write(Content, (string?)value),
                NumberMember number => number.Write(Content, (decimal?)value),
                _ => throw new ArgumentException($"The field '{name}' is no text or number.", nameof(name)),
            };
    }
}

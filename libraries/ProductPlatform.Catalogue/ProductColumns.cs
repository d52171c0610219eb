using System.ComponentModel.DataAnnotations;
using System.ComponentModel.DataAnnotations.Schema;

namespace ProductPlatform.Catalogue;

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

    [Column(TypeName = "text")]
    public string? Description
    {
        get => Details.Description;
        init => Details = Details with { Description = value };
    }

    [Precision(Prices.Digits, Prices.Decimals)]
    public decimal? Price
    {
        get => Details.Price;
        init => Details = Details with { Price = value };
    }

    [Column(TypeName = "text")]
    public string? Link
    {
        get => Details.Link;
        init => Details = Details with { Link = value };
    }

    [MaxLength(ProductDetails.MaxSkuLength)]
    public string? Sku
    {
        get => Details.Sku;
        init => Details = Details with { Sku = value };
    }

    [MaxLength(ProductDetails.MaxCategoryLength)]
    public string? Category
    {
        get => Details.Category;
        init => Details = Details with { Category = value };
    }

    private ProductDetails Details
    {
        get => Content.Details;
        set => Content = Content with { Details = value };
    }
}

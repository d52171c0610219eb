using Admin.Importing.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

/// <summary>A field of a product in the dashboard, with its column in imports and exports.</summary>
public abstract class ProductField
{
    public static readonly IdField Id = new();
    public static readonly TitleField Title = new();
    public static readonly ImageField Image = new();
    public static readonly LikesField Likes = new();
    public static readonly VisibleField Visible = new();
    public static readonly DescriptionField Description = new();
    public static readonly PriceField Price = new();
    public static readonly LinkField Link = new();
    public static readonly SkuField Sku = new();
    public static readonly CategoryField Category = new();
    public static readonly GalleryField Gallery = new();
    public static readonly SoldOutField SoldOut = new();
    public static readonly FeaturedField Featured = new();
    public static readonly FormerPriceField FormerPrice = new();
    public static readonly ReservedField Reserved = new();

    /// <summary>The fields in the order of an export. Programs rely on this order, so add new fields at the end.</summary>
    public static readonly IReadOnlyList<ProductField> All =
    [
        Id,
        Title,
        Image,
        Likes,
        Visible,
        Description,
        Price,
        Link,
        Sku,
        Category,
        Gallery,
        SoldOut,
        Featured,
        FormerPrice,
        Reserved,
    ];

    /// <summary>The fields that staff can edit.</summary>
    public static readonly IReadOnlyList<ContentField> Content = [.. All.OfType<ContentField>()];

    /// <summary>The heading in an export, and the name in the form.</summary>
    public abstract string Name { get; }

    public abstract string Label { get; }

    /// <summary>The name of the choice of a column in an import.</summary>
    public virtual string ImportLabel => Label;

    /// <summary>The headings that people and shop programs use, the most specific first.</summary>
    public abstract Vocabulary Headings { get; }

    /// <summary>Further headings that can also mean something else, so they count only if a person checks the preview.</summary>
    public virtual Vocabulary LikelyHeadings { get; } = new();

    /// <summary>Returns a string, a number or a Boolean.</summary>
    public abstract object Export(ProductSnapshot product);

    /// <summary>Returns the part of a cell that the field uses: its text, its number or its link.</summary>
    public virtual string Read(Cell cell) => cell.Text;
}

public sealed class IdField : ProductField
{
    public override string Name => "id";

    public override string Label => T("ID");

    public override Vocabulary Headings { get; } = new("id");

    public override object Export(ProductSnapshot product) => product.Id;

    public override string Read(Cell cell) => cell.Number ?? cell.Text;
}

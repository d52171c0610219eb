using Admin.Api.Spreadsheets;

namespace Admin.Api.Fields;

/// <summary>A field of a product in the dashboard, with its column in imports and exports.</summary>
internal abstract class ProductField
{
    internal static readonly IdField Id = new();
    internal static readonly TitleField Title = new();
    internal static readonly ImageField Image = new();
    internal static readonly LikesField Likes = new();
    internal static readonly VisibleField Visible = new();
    internal static readonly DescriptionField Description = new();
    internal static readonly PriceField Price = new();
    internal static readonly LinkField Link = new();
    internal static readonly SkuField Sku = new();
    internal static readonly CategoryField Category = new();
    internal static readonly GalleryField Gallery = new();
    internal static readonly SoldOutField SoldOut = new();
    internal static readonly FeaturedField Featured = new();
    internal static readonly FormerPriceField FormerPrice = new();
    internal static readonly ReservedField Reserved = new();

    /// <summary>The fields in the order of an export. Programs rely on this order, so add new fields at the end.</summary>
    internal static readonly IReadOnlyList<ProductField> All =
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
    internal static readonly IReadOnlyList<ContentField> Content = [.. All.OfType<ContentField>()];

    /// <summary>The heading in an export, and the name in the form.</summary>
    internal abstract string Name { get; }

    internal abstract string Label { get; }

    /// <summary>The name of the choice of a column in an import.</summary>
    internal virtual string ImportLabel => Label;

    /// <summary>The headings that people and shop programs use, the most specific first.</summary>
    internal abstract Vocabulary Headings { get; }

    /// <summary>Further headings that can also mean something else, so they count only if a person checks the preview.</summary>
    internal virtual Vocabulary LikelyHeadings { get; } = new();

    /// <summary>Returns a string, a number or a Boolean.</summary>
    internal abstract object Export(Product product);

    /// <summary>Returns the part of a cell that the field uses: its text, its number or its link.</summary>
    internal virtual string Read(Cell cell) => cell.Text;
}

internal sealed class IdField : ProductField
{
    internal override string Name => "id";

    internal override string Label => T("ID");

    internal override Vocabulary Headings { get; } = new("id");

    internal override object Export(Product product) => product.Id;

    internal override string Read(Cell cell) => cell.Number ?? cell.Text;
}

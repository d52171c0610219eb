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
    public static readonly RevisionField Revision = new();

    /// <summary>The optional fields with headings or rules of their own. Any other text or number needs no entry here.</summary>
    private static readonly DetailField[] Specialized =
    [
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

    /// <summary>The fields in the order of an export. Each attribute has an <see cref="AttributeField"/> in addition.</summary>
    public static readonly IReadOnlyList<ProductField> All =
    [
        Id,
        Title,
        Image,
        Likes,
        Visible,
        .. ProductMembers.Details.Where(member => member != ProductMembers.Attributes).Select(For),
        Revision,
    ];

    /// <summary>The texts and numbers that have only their declaration. The form shows them under "More options".</summary>
    public static readonly IReadOnlyList<DetailField> Plain = [.. All.OfType<DetailField>().Except(Specialized)];

    /// <summary>The fields that staff can edit.</summary>
    public static readonly IReadOnlyList<ContentField> Content = [.. All.OfType<ContentField>()];

    /// <summary>The heading in an export, and the name in the form.</summary>
    public abstract string Name { get; }

    public abstract string Label { get; }

    /// <summary>The headings that people and shop programs use, the most specific first.</summary>
    public abstract Vocabulary Headings { get; }

    /// <summary>Further headings that can also mean something else. They propose a column, but don't show which row has the headings.</summary>
    public virtual Vocabulary LikelyHeadings { get; } = new();

    /// <summary>Returns a string, a number or a Boolean.</summary>
    public abstract object Export(ProductSnapshot product);

    /// <summary>Returns the cell of a CSV file.</summary>
    public string ExportText(ProductSnapshot product) =>
        Export(product) switch
        {
            decimal price => PriceText.Format(price),
            var value => Convert.ToString(value, CultureInfo.InvariantCulture) ?? "",
        };

    /// <summary>Returns the part of a cell that the field uses: its text, its number or its link.</summary>
    public virtual string Read(Cell cell) => cell.Text;

    private static DetailField For(DetailMember member) =>
        Array.Find(Specialized, field => field.Member == member)
        ?? member switch
        {
            TextMember text => new TextDetail(text),
            NumberMember number => new NumberField(number),
            _ => throw new InvalidOperationException($"The field '{member.Name}' needs a class. Add it to {nameof(Specialized)}."),
        };
}

public sealed class IdField : ProductField
{
    public override string Name => "id";

    public override string Label => T("ID");

    public override Vocabulary Headings { get; } = new("id");

    public override object Export(ProductSnapshot product) => product.Id;

    public override string Read(Cell cell) => cell.Number ?? cell.Text;
}

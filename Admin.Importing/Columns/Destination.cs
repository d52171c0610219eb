using Admin.Importing.Fields;

namespace Admin.Importing.Columns;

/// <summary>What an import does with the cells of a column. The names are the values of the arguments <c>meaning-N</c>.</summary>
public sealed class Destination(string name, Func<string> getLabel)
{
    public static readonly Destination Unused = new("unused", () => T("not used"));

    /// <summary>A handle, the ID of another program, or a column by which the format recognizes variants.</summary>
    public static readonly Destination Structure = new("structure", () => T("Identifies a product or a variant"));

    public static readonly Destination SalePrice = new("salePrice", () => T("Sale price"));
    public static readonly Destination SaleStart = new("saleStart", () => T("Start of the sale"));
    public static readonly Destination SaleEnd = new("saleEnd", () => T("End of the sale"));
    public static readonly Destination SalePeriod = new("salePeriod", () => T("Start and end of the sale"));
    public static readonly Destination OnSale = new("onSale", () => T("No means that the sale price doesn’t apply"));
    public static readonly Destination ShowsPrice = new("showsPrice", () => T("No means that the shop shows no price"));
    public static readonly Destination Currency = new("currency", () => T("Currency"));

    /// <summary>A discount whose unit is in its cell or its heading.</summary>
    public static readonly Destination Discount = new("discount", () => T("Subtract a discount")) { TakesSeveral = true };
    public static readonly Destination Percent = new("percent", () => T("Subtract a percentage")) { TakesSeveral = true };
    public static readonly Destination Amount = new("amount", () => T("Subtract an amount")) { TakesSeveral = true };
    public static readonly Destination Fraction = new("fraction", () => T("Subtract a fraction (0.2 is 20 %)")) { TakesSeveral = true };
    public static readonly Destination DiscountUnit = new("discountUnit", () => T("Unit of the discount"));
    public static readonly Destination IncludedDiscount = new("includedDiscount", () => T("Discount that the price already has"));

    public static readonly Destination Visible = new(ProductField.Visible.Name, () => T("Visibility or status")) { TakesSeveral = true };

    /// <summary>One of the next four, whichever the heading and the values show.</summary>
    public static readonly Destination Availability = new(ProductField.SoldOut.Name, () => T("Availability")) { TakesSeveral = true };
    public static readonly Destination Quantity = new("quantity", () => T("Number of pieces in stock")) { TakesSeveral = true };
    public static readonly Destination InStock = new("inStock", () => T("Yes or 1 means in stock")) { TakesSeveral = true };
    public static readonly Destination Sold = new("sold", () => T("Yes or 1 means sold")) { TakesSeveral = true };
    public static readonly Destination State = new("state", () => T("Available, reserved or sold")) { TakesSeveral = true };
    public static readonly Destination Tracking = new("tracking", () => T("Whether the stock is counted"));
    public static readonly Destination BackOrders = new("backOrders", () => T("Whether it can be ordered without stock"));

    /// <summary>An attribute whose values are in separate lines, or separated as the format does it.</summary>
    public static readonly Destination Attribute = new("attribute", () => T("Attribute")) { TakesSeveral = true };

    /// <summary>An attribute whose values are also separated by commas.</summary>
    public static readonly Destination AttributeList = new("attributeList", () => T("Attribute")) { TakesSeveral = true };

    /// <summary>See <see cref="AttributeColumn.Parts"/>.</summary>
    public static readonly Destination AttributePart = new("attributePart", () => T("Belongs to an attribute")) { TakesSeveral = true };

    private static readonly Dictionary<ProductField, Destination> ByField = ProductField.All.ToDictionary(field => field, Create);

    private static readonly Dictionary<PrivateField, Destination> ByPrivateField = PrivateField.All.ToDictionary(
        field => field,
        field => new Destination(field.Name, () => field.Label)
    );

    public static readonly Destination Title = FromField(ProductField.Title);
    public static readonly Destination Price = FromField(ProductField.Price);
    public static readonly Destination Reserved = FromField(ProductField.Reserved);

    public static readonly IReadOnlyList<Destination> Discounts = [Discount, Percent, Amount, Fraction];

    public static readonly IReadOnlyList<Destination> Stocks = [Quantity, InStock, Sold, State];

    /// <summary>The first of the groups from which the user can choose.</summary>
    public static readonly IReadOnlyList<Destination> ForDetails =
    [
        Title,
        .. new ProductField[] { ProductField.Description, ProductField.Image, ProductField.Gallery, ProductField.Category }.Select(
            FromField
        ),
        .. new ProductField[] { ProductField.Sku, ProductField.Link, ProductField.Featured }
            .Concat(ProductField.Plain)
            .Select(FromField),
        FromField(ProductField.Likes),
        FromField(ProductField.Id),
    ];

    public static readonly IReadOnlyList<Destination> ForPrices =
    [
        Price,
        SalePrice,
        FromField(ProductField.FormerPrice),
        .. Discounts,
        SaleStart,
        SaleEnd,
        SalePeriod,
        OnSale,
        ShowsPrice,
        Currency,
    ];

    public static readonly IReadOnlyList<Destination> ForStates = [Visible, Availability, .. Stocks, Reserved, Tracking, BackOrders];

    public static readonly IReadOnlyList<Destination> ForAttributes = [Attribute, AttributeList];

    public static readonly IReadOnlyList<Destination> ForPrivateValues = [.. PrivateField.All.Select(FromField)];

    public string Name => name;

    public string Label => getLabel();

    /// <summary>Whether a chosen column joins the other ones of this destination. Otherwise, it replaces them.</summary>
    public bool TakesSeveral { get; private init; }

    public static Destination FromField(ProductField field) => ByField[field];

    public static Destination FromField(PrivateField field) => ByPrivateField[field];

    /// <summary>Returns null unless the user can choose a destination with this name.</summary>
    public static Destination? Find(string name) =>
        ForDetails
            .Concat(ForPrices)
            .Concat(ForStates)
            .Concat(ForAttributes)
            .Concat(ForPrivateValues)
            .Append(Unused)
            .FirstOrDefault(destination => destination.Name == name);

    public override string ToString() => name;

    private static Destination Create(ProductField field) =>
        field switch
        {
            VisibleField => Visible,
            SoldOutField => Availability,
            IdField => new(field.Name, () => T("ID in this shop")),
            _ => new(field.Name, () => field.Label) { TakesSeveral = field is GalleryField },
        };
}

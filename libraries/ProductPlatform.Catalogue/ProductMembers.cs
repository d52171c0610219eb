namespace ProductPlatform.Catalogue;

/// <summary>
/// Declares each field of a product. The rules of forms and APIs, the members of messages, the content hash, the database columns, and the
/// columns of imports and exports follow from these declarations.
/// </summary>
public static class ProductMembers
{
    private static readonly MemberList Declared = new();

    public static readonly TextRule Title = new(ProductContent.MaxTextLength);

    public static readonly TextRule Image = new(ProductContent.MaxTextLength);

    public static readonly TextMember Description = Declared.Add(
        new TextMember(
            key: 0,
            name: "description",
            label: "Description",
            new TextRule(ProductDetails.MaxDescriptionLength),
            details => details.Description,
            (details, text) => details with { Description = text }
        )
    );

    public static readonly NumberMember Price = Declared.Add(
        new NumberMember(
            key: 1,
            name: "price",
            label: "Price",
            Prices.Rule,
            details => details.Price,
            (details, price) => details with { Price = price }
        )
    );

    public static readonly TextMember Link = Declared.Add(
        new TextMember(
            key: 2,
            name: "link",
            label: "Link",
            new TextRule(ProductDetails.MaxLinkLength) { IsLink = true },
            details => details.Link,
            (details, text) => details with { Link = text }
        )
    );

    public static readonly TextMember Sku = Declared.Add(
        new TextMember(
            key: 3,
            name: "sku",
            label: "SKU",
            new TextRule(ProductDetails.MaxSkuLength),
            details => details.Sku,
            (details, text) => details with { Sku = text }
        )
    );

    public static readonly TextMember Category = Declared.Add(
        new TextMember(
            key: 4,
            name: "category",
            label: "Category",
            new TextRule(ProductDetails.MaxCategoryLength),
            details => details.Category,
            (details, text) => details with { Category = text }
        )
    );

    public static readonly GalleryMember Gallery = Declared.Add(new GalleryMember(key: 5, name: "gallery", label: "More pictures", Image));

    public static readonly FlagMember SoldOut = Declared.Add(
        new FlagMember(
            key: 6,
            name: "soldOut",
            label: "Sold out",
            display => display.SoldOut,
            (display, isSet) => display with { SoldOut = isSet }
        )
    );

    public static readonly FeaturedMember Featured = Declared.Add(
        new FeaturedMember(key: 7, name: "featured", label: "Place on the home page")
    );

    public static readonly NumberMember FormerPrice = Declared.Add(
        new NumberMember(
            key: 8,
            name: "formerPrice",
            label: "Former price",
            Prices.Rule,
            details => details.FormerPrice,
            (details, price) => details with { FormerPrice = price }
        )
    );

    public static readonly FlagMember Reserved = Declared.Add(
        new FlagMember(
            key: 9,
            name: "reserved",
            label: "Reserved",
            display => display.Reserved,
            (display, isSet) => display with { Reserved = isSet }
        )
    );

    /// <summary>Its key is the platform's last one, because a team that has added a field to version 1.4.0 has used 10.</summary>
    public static readonly AttributesMember Attributes = Declared.Add(
        new AttributesMember(key: 31, name: "attributes", label: "Attributes")
    );

    // Add a field here, because programs rely on the order of an export's columns.
    // Releases of the platform use the keys up to 31. Your own fields take those from 32 to 62.

    /// <summary>The optional fields in the order of their declarations.</summary>
    public static IReadOnlyList<DetailMember> Details => Declared.Members;

    /// <summary>Returns the rule of a text for an attribute, whose arguments can't be objects.</summary>
    /// <param name="member">The name of the declaration in this class.</param>
    public static TextRule FindTextRule(string member) =>
        member switch
        {
            nameof(Title) => Title,
            nameof(Image) => Image,
            _ => ((TextMember)Declared[member]).Rule,
        };

    /// <summary>Returns the optional field with this name, without regard to case.</summary>
    public static DetailMember Get(string name) => Declared[name];
}

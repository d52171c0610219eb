namespace ProductPlatform.Catalogue;

/// <summary>
/// The rule of each text of a product, for the form, the APIs, the import and messages. <see cref="Prices"/> and <see cref="LikesRule"/>
/// have the rules of its numbers.
/// </summary>
public static class ProductRules
{
    public static readonly TextRule Title = new(ProductContent.MaxTextLength);

    public static readonly TextRule Image = new(ProductContent.MaxTextLength);

    public static readonly DetailRule Description = new(
        "description",
        ProductDetails.MaxDescriptionLength,
        details => details.Description,
        (details, text) => details with { Description = text }
    );

    public static readonly DetailRule Link = new(
        "link",
        ProductDetails.MaxLinkLength,
        details => details.Link,
        (details, text) => details with { Link = text }
    )
    {
        IsLink = true,
    };

    public static readonly DetailRule Sku = new(
        "sku",
        ProductDetails.MaxSkuLength,
        details => details.Sku,
        (details, text) => details with { Sku = text }
    );

    public static readonly DetailRule Category = new(
        "category",
        ProductDetails.MaxCategoryLength,
        details => details.Category,
        (details, text) => details with { Category = text }
    );

    public static IEnumerable<DetailRule> Details => DetailMembers.All.OfType<TextMember>().Select(member => member.Rule);

    /// <summary>Returns a rule for an attribute, whose arguments can't be objects.</summary>
    /// <param name="member">The name of the rule in this class.</param>
    public static TextRule Find(string member) =>
        member switch
        {
            nameof(Title) => Title,
            nameof(Image) => Image,
            _ => Details.Single(rule => rule.Name.Equals(member, StringComparison.OrdinalIgnoreCase)),
        };
}

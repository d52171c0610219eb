using System.Collections.Immutable;

namespace ProductPlatform.Catalogue;

/// <summary>The optional fields of a product as the members of <c>details</c> in events and exports.</summary>
public static class DetailMembers
{
    /// <summary>Add new members at the end, and never remove one. Admin's database stores their positions in a <see cref="MemberSet"/>.</summary>
    public static readonly ImmutableArray<DetailMember> All =
    [
        new TextMember(ProductRules.Description),
        new PriceMember("price", details => details.Price, (details, price) => details with { Price = price }),
        new TextMember(ProductRules.Link),
        new TextMember(ProductRules.Sku),
        new TextMember(ProductRules.Category),
        new GalleryMember(),
        new FlagMember("soldOut", display => display.SoldOut, (display, isSet) => display with { SoldOut = isSet }),
        new FeaturedMember(),
        new PriceMember("formerPrice", details => details.FormerPrice, (details, price) => details with { FormerPrice = price }),
        new FlagMember("reserved", display => display.Reserved, (display, isSet) => display with { Reserved = isSet }),
    ];

    /// <summary>Returns the names and JSON values of some members, in their order.</summary>
    public static OrderedDictionary<string, object?> From(ProductContent content, MemberSet members) =>
        new(members.Members.Select(member => KeyValuePair.Create(member.Name, member.Format(content))));
}

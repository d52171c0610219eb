namespace ProductPlatform.Catalogue;

/// <summary>
/// The optional fields that a message or a history entry contains. Each field that it lacks keeps its value, because the writer may be
/// a program or an earlier version that doesn't know the field.
/// </summary>
/// <param name="Bits">One bit for each <see cref="DetailMember.Key"/>. A later version can have set further ones.</param>
public readonly record struct MemberSet(long Bits)
{
    /// <summary>The columns that store a set are signed, and have 64 bits.</summary>
    public const int MaxKey = 62;

    public static readonly MemberSet None = new(0);

    /// <summary>Description, price, link, SKU and category. Every <c>details</c> begins with them, and they count as one value.</summary>
    public static readonly MemberSet First = From(
        ProductMembers.Description,
        ProductMembers.Price,
        ProductMembers.Link,
        ProductMembers.Sku,
        ProductMembers.Category
    );

    /// <summary>The gallery, "sold out" and the place. The platform sends them together.</summary>
    public static readonly MemberSet Display = From(ProductMembers.Gallery, ProductMembers.SoldOut, ProductMembers.Featured);

    /// <summary>The members that this version knows.</summary>
    public static readonly MemberSet Known = From(ProductMembers.Details);

    public bool IsEmpty => Bits == 0;

    /// <summary>The known members of the set, in the order of their declarations.</summary>
    public IEnumerable<DetailMember> Members => ProductMembers.Details.Where(Contains);

    public static MemberSet From(params IEnumerable<DetailMember> members) =>
        new(members.Aggregate(0L, (bits, member) => bits | GetBit(member)));

    /// <summary>Returns the members that have a value.</summary>
    public static MemberSet FindFilled(ProductContent content) =>
        From(ProductMembers.Details.Where(member => member.Copy(content, ProductContent.Empty) != ProductContent.Empty));

    public bool Contains(DetailMember member) => (Bits & GetBit(member)) != 0;

    public MemberSet Union(MemberSet other) => new(Bits | other.Bits);

    public MemberSet Intersect(MemberSet other) => new(Bits & other.Bits);

    public MemberSet Except(MemberSet other) => new(Bits & ~other.Bits);

    public bool Overlaps(MemberSet other) => (Bits & other.Bits) != 0;

    /// <summary>Adds the members that a message must contain together with these.</summary>
    public MemberSet WithRequired() => IsEmpty ? this : Union(First).Union(Overlaps(Display) ? Display : None);

    /// <summary>Returns <paramref name="target"/> with the values that these members have in <paramref name="source"/>.</summary>
    public ProductContent Copy(ProductContent source, ProductContent target) =>
        Members.Aggregate(target, (content, member) => member.Copy(source, content));

    /// <summary>Returns the names and JSON values that these members have in <paramref name="content"/>.</summary>
    public OrderedDictionary<string, object?> Format(ProductContent content) =>
        new(Members.Select(member => KeyValuePair.Create(member.Name, member.Format(content))));

    private static long GetBit(DetailMember member) => 1L << member.Key;
}

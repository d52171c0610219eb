namespace ProductPlatform.Catalogue;

/// <summary>
/// The optional fields that a message or a history entry contains. Each field that it lacks keeps its value, because the writer may be
/// a program or an earlier version that doesn't know the field.
/// </summary>
/// <param name="Bits">One bit for each position in <see cref="DetailMembers.All"/>. A later version can have set further ones.</param>
public readonly record struct MemberSet(long Bits)
{
    public static readonly MemberSet None = new(0);

    /// <summary>Description, price, link, SKU and category. Every <c>details</c> begins with them, and they count as one value.</summary>
    public static readonly MemberSet First = new(0b0001_1111);

    /// <summary>The gallery, "sold out" and the place. The platform sends them together.</summary>
    public static readonly MemberSet Display = new(0b1110_0000);

    /// <summary>The members that this version knows.</summary>
    public static readonly MemberSet Known = new((1L << DetailMembers.All.Length) - 1);

    public bool IsEmpty => Bits == 0;

    /// <summary>The known members of the set, in their order.</summary>
    public IEnumerable<DetailMember> Members
    {
        get
        {
            var bits = Bits;
            return DetailMembers.All.Where((_, position) => (bits & (1L << position)) != 0);
        }
    }

    public static MemberSet From(DetailMember member) => new(1L << DetailMembers.All.IndexOf(member));

    /// <summary>Returns the members that have a value.</summary>
    public static MemberSet FindFilled(ProductContent content) =>
        DetailMembers
            .All.Where(member => member.Copy(content, ProductContent.Empty) != ProductContent.Empty)
            .Aggregate(None, (filled, member) => filled.Union(From(member)));

    public MemberSet Union(MemberSet other) => new(Bits | other.Bits);

    public MemberSet Intersect(MemberSet other) => new(Bits & other.Bits);

    public MemberSet Except(MemberSet other) => new(Bits & ~other.Bits);

    public bool Overlaps(MemberSet other) => (Bits & other.Bits) != 0;

    /// <summary>Adds the members that a message must contain together with these.</summary>
    public MemberSet WithRequired() => IsEmpty ? this : Union(First).Union(Overlaps(Display) ? Display : None);

    /// <summary>Returns <paramref name="target"/> with the values that these members have in <paramref name="source"/>.</summary>
    public ProductContent Copy(ProductContent source, ProductContent target) =>
        Members.Aggregate(target, (content, member) => member.Copy(source, content));
}

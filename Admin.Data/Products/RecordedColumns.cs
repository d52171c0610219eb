using System.ComponentModel.DataAnnotations.Schema;
using ProductPlatform.Catalogue;

namespace Admin.Data.Products;

/// <summary>
/// Stores which optional fields a product has or had. Earlier releases read and write the first two columns, and all further fields share
/// the third.
/// </summary>
public abstract class RecordedColumns : ProductColumns
{
    /// <summary>
    /// The members that the product has or had. Its events and history entries contain them, so that they also record a removal.
    /// A history entry has only those that its writer knew.
    /// </summary>
    [NotMapped]
    public MemberSet Members { get; set; }

    public bool HadDetails
    {
        get => Members.Overlaps(MemberSet.First);
        init => Members = Members.Union(value ? MemberSet.First : MemberSet.None);
    }

    public bool HadDisplay
    {
        get => Members.Overlaps(MemberSet.Display);
        init => Members = Members.Union(value ? MemberSet.Display : MemberSet.None);
    }

    public long HadOtherMembers
    {
        get => Members.Except(MemberSet.First).Except(MemberSet.Display).Bits;
        init => Members = Members.Union(new MemberSet(value));
    }
}

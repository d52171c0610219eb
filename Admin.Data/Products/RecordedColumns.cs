using System.ComponentModel.DataAnnotations.Schema;
using ProductPlatform.Catalogue;

namespace Admin.Data.Products;

/// <summary>
/// Stores what only Admin knows: a product's sale, and which optional fields it has or had. Earlier releases read and write the first two
/// columns of these fields, and all further fields share the third.
/// </summary>
public abstract class RecordedColumns : ProductColumns
{
    private static readonly SaleRecord NoSale = new();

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

    [Precision(Prices.Digits, Prices.Decimals)]
    public decimal? PriceBeforeSale
    {
        get => Sale.Before;
        init => Sale = Sale with { Before = value };
    }

    [Precision(Prices.Digits, Prices.Decimals)]
    public decimal? SalePrice
    {
        get => Sale.Price;
        init => Sale = Sale with { Price = value };
    }

    [Precision(Prices.Digits, Prices.Decimals)]
    public decimal? SaleFormerPrice
    {
        get => Sale.Former;
        init => Sale = Sale with { Former = value };
    }

    private SaleRecord Sale
    {
        get => Content.Details.Sale ?? NoSale;
        set =>
            Content = value == Sale ? Content : Content with { Details = Content.Details with { Sale = value == NoSale ? null : value } };
    }
}

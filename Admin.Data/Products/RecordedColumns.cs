using System.ComponentModel.DataAnnotations.Schema;
using ProductPlatform.Catalogue;

namespace Admin.Data.Products;

/// <summary>
/// Stores what only Admin knows: a product's deal, its price before a reduction, and which optional fields it has or had. Two groups of
/// these fields have a column each, and all further fields share the third.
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

    public DateTime? ReservedAt { get; set; }

    public DateTime? SoldAt { get; set; }

    [Precision(Prices.Digits, Prices.Decimals)]
    public decimal? DealPrice { get; set; }

    [NotMapped]
    public Deal Deal
    {
        get => new Deal(ReservedAt, SoldAt, DealPrice).Limit(Content.Display.GetAvailability());
        set
        {
            ReservedAt = value.ReservedAt;
            SoldAt = value.SoldAt;
            DealPrice = value.Price;
        }
    }

    [Precision(Prices.Digits, Prices.Decimals)]
    public decimal? PriceBeforeSale
    {
        get => Content.Details.PriceBeforeSale;
        init => Content = value == PriceBeforeSale ? Content : Content with { Details = Content.Details with { PriceBeforeSale = value } };
    }

    /// <summary>Only written. Version 1.4.0 ignores <see cref="PriceBeforeSale"/> unless this and the next column repeat the prices.</summary>
    [Precision(Prices.Digits, Prices.Decimals)]
    public decimal? SalePrice
    {
        get => PriceBeforeSale is null ? null : Price;
        init => _ = value;
    }

    [Precision(Prices.Digits, Prices.Decimals)]
    public decimal? SaleFormerPrice
    {
        get => PriceBeforeSale is null ? null : FormerPrice;
        init => _ = value;
    }
}

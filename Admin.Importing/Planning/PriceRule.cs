using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Formats;
using Admin.Importing.Spreadsheets;

namespace Admin.Importing.Planning;

/// <summary>What a row says about its prices today.</summary>
/// <param name="Former">The price that belongs struck through beside <paramref name="Current"/>.</param>
public readonly record struct RowPrices(Cell Current, Cell Former)
{
    /// <summary>What customers get off <see cref="Current"/>; null for nothing.</summary>
    public Discount? Discount { get; init; }

    /// <summary>A sale price or a date that can't be read, so that the regular price applies.</summary>
    public Cell? Unreadable { get; init; }

    /// <summary>The cell that names the currency of the row.</summary>
    public Cell Currency { get; init; } = Cell.Empty;

    /// <summary>Whether the file says that visitors see no price.</summary>
    public bool IsHidden { get; init; }
}

/// <summary>The one rule by which the prices, the discount and the dates of a row give its price and its former price, in all formats.</summary>
public sealed class PriceRule
{
    private readonly ImportFormat _format;
    private readonly int? _onSale;
    private readonly int? _showsPrice;
    private readonly int? _currency;

    /// <summary>Whether the column of the price has sale prices, although there is no column of regular ones.</summary>
    private readonly bool _isPriceReduced;

    /// <summary>Whether the column of former prices also has the prices of products outside the sale.</summary>
    private readonly bool _isFormerRegular;

    /// <summary>Also proposes the columns of the discounts and the dates.</summary>
    public PriceRule(TableLocation table, ImportFormat format, ColumnUses uses, DateOrder? order)
    {
        _format = format;
        var (regular, sale) = (uses.Find(Destination.Price), uses.Find(Destination.SalePrice));
        Price = regular ?? sale;
        Sale = regular is null ? null : sale;
        Former = uses.Find(Destination.FromField(ProductField.FormerPrice));
        _isPriceReduced = regular is null && sale is not null;
        _isFormerRegular =
            Price is not null && (_isPriceReduced || !format.FindCandidates(ProductField.FormerPrice).Contains(Former ?? -1));
        _onSale = uses.Find(Destination.OnSale);
        _showsPrice = uses.Find(Destination.ShowsPrice);
        _currency = uses.Find(Destination.Currency);

        if (Price is { } price && Array.FindAll(format.Discounts.Recognized, uses.IsFree) is [_, ..] recognized)
        {
            var isIncluded = FindWhetherDiscountIsIncluded(price);
            uses.Propose(isIncluded == false ? Destination.Discount : Destination.IncludedDiscount, recognized);
            DoubtfulDiscounts = isIncluded is null ? recognized : [];
        }

        Discounts = [.. Destination.Discounts.SelectMany(uses.GetColumns, (unit, column) => (column, unit))];
        if (Discounts.Count > 0)
            uses.Propose(Destination.DiscountUnit, format.Discounts.ModeColumn);
        if (Discounts.Count > 0 || sale is not null)
            SaleDates.Propose(table, uses);
        Dates = new SaleDates(table, uses, format.Settings, order);
    }

    /// <summary>The price outside a sale, or the only price.</summary>
    public int? Price { get; }

    public int? Sale { get; }

    public int? Former { get; }

    /// <summary>The discounts that are subtracted.</summary>
    public IReadOnlyList<(int Column, Destination Unit)> Discounts { get; }

    /// <summary>The discounts of which the file doesn't show whether its prices already have them. They aren't subtracted.</summary>
    public IReadOnlyList<int> DoubtfulDiscounts { get; } = [];

    public SaleDates Dates { get; }

    /// <summary>Whether the file says which products are reduced.</summary>
    public bool HasFormerPrices => Former is not null || Sale is not null || Discounts.Count > 0;

    public RowPrices Read(SheetRow row)
    {
        var (price, former) = (row[Price], IsFiller(row[Former]) ? Cell.Empty : row[Former]);
        var isRunning = Dates.IsRunning(row);
        var isOnSale = isRunning && HasSalePrice(row);
        if (isOnSale && Sale is not null)
            (price, former) = (row[Sale], former.IsEmpty ? price : former);
        else if (!isOnSale && _isPriceReduced && PriceColumns.ReadAmount(price) is not null)
            price = Cell.Empty;

        // An empty sale price means the regular price.
        if (price.IsEmpty && _isFormerRegular && _format.Kind != FormatKind.Export)
            (price, former) = (former, Cell.Empty);

        var discount = isRunning ? FindDiscount(row) : null;
        return new RowPrices(price, IsFiller(former, price) ? Cell.Empty : former)
        {
            Discount = discount?.Explains(former, price) == true ? null : discount,
            Unreadable = FindUnreadable(row),
            Currency = row[_currency],
            IsHidden = _showsPrice is not null && YesNo.Parse(row[_showsPrice].Text) == false,
        };
    }

    /// <summary>Whether a row has a sale price, whatever its dates are. Some programs write 0 for none.</summary>
    public bool HasSalePrice(SheetRow row) =>
        PriceColumns.ReadAmount(row[Sale ?? (_isPriceReduced ? Price : null)]) > 0 && YesNo.Parse(row[_onSale].Text) != false;

    public bool OffersReduction(SheetRow row) => HasSalePrice(row) || FindDiscount(row) is not null;

    /// <summary>Returns the discount in a column, unless the row has a sale price, which includes it.</summary>
    public Discount? FindDiscount(SheetRow row, int column, Destination? unit = null) =>
        Sale is not null && PriceColumns.ReadAmount(row[Sale]) > 0 ? null : _format.Discounts.Read(row, column, unit);

    /// <summary>Of an amount and a percentage, the amount counts, as in PrestaShop.</summary>
    private Discount? FindDiscount(SheetRow row) =>
        Discounts
            .Select(discount => FindDiscount(row, discount.Column, discount.Unit))
            .OfType<Discount>()
            .MinBy(discount => discount.IsPercentage != false);

    private Cell? FindUnreadable(SheetRow row)
    {
        if (row[Sale] is var sale && PriceColumns.ReadAmount(sale) is null && sale.Text.Any(char.IsDigit))
            return sale;

        return OffersReduction(row) ? Dates.FindUnreadable(row) : null;
    }

    /// <summary>Other programs write 0 or the price itself for a product that isn't reduced.</summary>
    private bool IsFiller(Cell former, Cell? price = null) =>
        _format.Kind != FormatKind.Export
        && PriceColumns.ReadAmount(former) is var amount
        && (
            amount == 0
            || (price is not null && (former.Text == price.Text || (amount is not null && amount == PriceColumns.ReadAmount(price))))
        );

    private bool? FindWhetherDiscountIsIncluded(int price)
    {
        var (prices, discounts) = (_format.Prices, _format.Discounts);
        if (_isPriceReduced || discounts.FindHigher(price).Any())
            return true;

        // A supplier's list has the dealer's discount. Beside a further price, a discount can belong to either.
        var others = prices.Candidates.Where(column => column != price && column != Sale && column != Former);
        var hasLower = Sale is null && discounts.HasLower(price);
        return hasLower || others.Any(other => prices.HasPrices(other) && !prices.IsInternal(other)) ? null : false;
    }
}

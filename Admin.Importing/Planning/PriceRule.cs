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
}

/// <summary>The one rule by which the prices, the discount and the dates of a row give its price and its former price, in all formats.</summary>
public sealed class PriceRule
{
    private static readonly Vocabulary OnSaleHeadings = new("on sale");

    private readonly ImportFormat _format;
    private readonly int? _onSale;

    /// <summary>Whether the column of the price has sale prices, although there is no column of regular ones.</summary>
    private readonly bool _isPriceReduced;

    /// <summary>Whether the column of former prices also has the prices of products outside the sale.</summary>
    private readonly bool _isFormerRegular;

    public PriceRule(TableLocation table, ImportFormat format, TableChoices choices, int? price, int? former)
    {
        _format = format;
        var (regular, sale) = SelectColumns(price, choices);
        Price = regular ?? sale;
        Sale = regular is null || sale == regular ? null : sale;
        Former = former;
        _isPriceReduced = format.Settings.HasPreview && Price is { } only && format.Prices.IsSale(only);
        _isFormerRegular =
            Price is not null && (_isPriceReduced || !format.FindCandidates(ProductField.FormerPrice).Contains(former ?? -1));
        _onSale = table.FindColumn(OnSaleHeadings);

        var recognized = format.Discounts.Recognized;
        var discounts = Price is null ? [] : choices.Discount?.Select(recognized) ?? recognized;
        IsDiscountIncluded = discounts.Length > 0 && discounts == recognized ? FindWhetherDiscountIsIncluded(Price!.Value) : false;
        Discounts =
        [
            .. discounts.Select(column =>
                choices.Meanings.Read(column, GuessMeaning(column), ColumnMeaning.Percent, ColumnMeaning.Fraction, ColumnMeaning.Amount)
            ),
        ];
        Dates = new SaleDates(
            table,
            format.Settings.Today,
            choices.Meanings,
            hasSales: Sale is not null || _isPriceReduced || SubtractsDiscounts
        );

        ColumnMeaning? GuessMeaning(int column) => IsDiscountIncluded == false ? format.Discounts.GuessUnit(column) : ColumnMeaning.Unused;
    }

    /// <summary>The price outside a sale, or the only price.</summary>
    public int? Price { get; }

    public int? Sale { get; }

    public int? Former { get; }

    public IReadOnlyList<ColumnReading> Discounts { get; }

    /// <summary>Whether the prices already have the discounts in them. Null if the file doesn't show it; they aren't subtracted then.</summary>
    public bool? IsDiscountIncluded { get; }

    public SaleDates Dates { get; }

    public bool SubtractsDiscounts => Discounts.Any(reading => reading.IsUsed);

    /// <summary>Whether the file says which products are reduced.</summary>
    public bool HasFormerPrices => Former is not null || Sale is not null || SubtractsDiscounts;

    /// <summary>The columns that decide the prices, besides those of the two fields.</summary>
    public IEnumerable<int> FurtherColumns =>
        new[] { Sale, SubtractsDiscounts ? _format.Discounts.ModeColumn : null }
            .OfType<int>()
            .Concat(Discounts.Concat(Dates.Readings).Where(reading => reading.IsUsed).Select(reading => reading.Column));

    public RowPrices Read(SheetRow row)
    {
        var (price, former) = (row[Price], IsFiller(row[Former]) ? Cell.Empty : row[Former]);
        var isRunning = Dates.IncludeToday(row);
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
        };
    }

    /// <summary>Whether a row has a sale price, whatever its dates are. Some programs write 0 for none.</summary>
    public bool HasSalePrice(SheetRow row) =>
        PriceColumns.ReadAmount(row[Sale ?? (_isPriceReduced ? Price : null)]) > 0 && YesNo.Parse(row[_onSale].Text) != false;

    public bool OffersReduction(SheetRow row) => HasSalePrice(row) || FindDiscount(row) is not null;

    /// <summary>Returns the discount in a column, unless the row has a sale price, which includes it.</summary>
    public Discount? FindDiscount(SheetRow row, int column, ColumnMeaning? unit = null) =>
        Sale is not null && PriceColumns.ReadAmount(row[Sale]) > 0 ? null : _format.Discounts.Read(row, column, unit);

    /// <summary>Of an amount and a percentage, the amount counts, as in PrestaShop.</summary>
    private Discount? FindDiscount(SheetRow row) =>
        Discounts
            .Where(reading => reading.IsUsed)
            .Select(reading => FindDiscount(row, reading.Column, reading.Meaning))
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

    private (int? Regular, int? Sale) SelectColumns(int? price, TableChoices choices)
    {
        var recognized = _format.FindSaleColumn();
        var (regular, sale) = choices switch
        {
            { SalePrice: { } chosen } => (price, chosen.Column),
            { Columns: null } => (price, recognized),
            // A program that doesn't know the choice of the sale price names both columns by that of the sale prices.
            _ when price is not null && price == recognized => (_format.Prices.Regular, recognized),
            _ => (price, null),
        };
        return (regular, choices.Meanings.Is(sale, ColumnMeaning.Unused) ? null : sale);
    }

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

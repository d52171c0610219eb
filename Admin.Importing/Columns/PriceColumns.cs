using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;

namespace Admin.Importing.Columns;

/// <summary>Finds the price that customers pay among the prices of a table: net and gross, wholesale and retail, regular and sale.</summary>
public sealed class PriceColumns
{
    private readonly TableLocation _table;
    private readonly ImportSettings _settings;

    public PriceColumns(TableLocation table, ImportSettings settings)
    {
        _table = table;
        _settings = settings;
        var known = table.FindColumns(ProductField.Price.Headings);
        var former = ProductField.FormerPrice;
        var others = table
            .Header.Cells.Where(IsAmount)
            .Select(cell => cell.Column)
            .Except(table.FindColumns(former.Headings).Concat(table.FindColumns(former.LikelyHeadings)));
        Candidates = [.. known.Union(others).OrderBy(Rank)];

        // A cost price must not be published because the file has no other price.
        var prices = Candidates.Where(column => known.Contains(column) || (!IsInternal(column) && HasPrices(column)));
        Regular = prices.Where(column => !IsSale(column)).Cast<int?>().FirstOrDefault();
        Sale = Candidates.Where(IsSale).Cast<int?>().FirstOrDefault();
    }

    /// <summary>All columns with prices, the best one first.</summary>
    public int[] Candidates { get; }

    /// <summary>The best column that has no sale prices.</summary>
    public int? Regular { get; }

    public int? Sale { get; }

    public static decimal? ReadAmount(Cell cell) => ReadAmount(cell, '.');

    public static decimal? ReadAmount(Cell cell, char separator) => PriceText.Parse(ProductField.Price.Read(cell)).GetValue(separator);

    /// <summary>Whether one price is higher than another, whichever decimal separator the file has.</summary>
    public static bool IsHigher(Cell one, Cell other) =>
        ".,".All(separator => ReadAmount(other, separator) is > 0 and var amount && ReadAmount(one, separator) > amount);

    public bool IsSale(int column) =>
        GetHeading(column) is var heading
        && PriceWords.Sale.OccursIn(heading)
        && !IsInternal(column)
        && !PriceWords.Regular.OccursIn(heading)
        && !IsDate(heading);

    public bool IsInternal(int column) => PriceWords.NotForCustomers.OccursIn(GetHeading(column));

    /// <summary>Returns the columns that suit customers as well as this one does. A heading that says only "Price" has no equal.</summary>
    public IEnumerable<int> FindEquals(int price) =>
        price != Regular || PriceWords.Price.Contains(GetHeading(price))
            ? []
            : Candidates.Where(column => column != price && !IsSale(column) && Rank(column) == Rank(price));

    /// <summary>Finds a second price from which <see cref="Regular"/> is reduced, by its heading or by the discounts of the file.</summary>
    public int? FindPriceBeforeSale(DiscountColumns discounts) =>
        Regular is { } price && !PriceWords.Regular.OccursIn(GetHeading(price))
            ? Candidates
                .Where(column =>
                    column != price && !IsInternal(column) && HasPrices(column) && PriceWords.Regular.OccursIn(GetHeading(column))
                )
                .Concat(discounts.FindHigher(price).Where(column => !IsInternal(column)))
                .Cast<int?>()
                .FirstOrDefault()
            : null;

    public bool HasPrices(int column) => _table.Samples.Any(row => ReadAmount(row[column]) is not null);

    private static bool IsDate(string heading) => PriceWords.Start.OccursIn(heading) || PriceWords.End.OccursIn(heading);

    private bool IsAmount(Cell heading) =>
        (PriceWords.Price.OccursIn(heading.Text) || PriceWords.BarePrice.Contains(heading.Text))
        && !PriceWords.NoAmount.OccursIn(heading.Text)
        && (
            IsSale(heading.Column)
                ? HasPrices(heading.Column) || !_table.GetSamples(heading.Column).Any()
                : HasPrices(heading.Column) && !IsSwitch(heading.Column) && !(PriceWords.IsAboutSale(heading.Text) && IsDate(heading.Text))
        );

    /// <summary>A column such as "Show price" has only 0 and 1. A price that a program doesn't use is 0 in every row.</summary>
    private bool IsSwitch(int column) =>
        _table.GetSamples(column).All(text => text is "0" or "1") || _table.Samples.All(row => ReadAmount(row[column]) is null or 0);

    private (bool IsInternal, bool IsEmpty, bool IsForComparison, bool HasOtherCurrency, bool IsNet, bool IsNotGross) Rank(int column)
    {
        var heading = GetHeading(column);
        var hasOtherCurrency = CurrencyColumns.FindInHeading(heading) is { } sign && !PriceMarks.IsSignOf(sign, _settings.Currency);
        return (
            IsInternal(column),
            !HasPrices(column),
            PriceWords.ForComparison.OccursIn(heading),
            hasOtherCurrency,
            PriceWords.Net.OccursIn(heading),
            !PriceWords.Gross.OccursIn(heading)
        );
    }

    private string GetHeading(int column) => _table.Header[column].Text;
}

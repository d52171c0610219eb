using Admin.Api.Fields;
using Admin.Api.Spreadsheets;

namespace Admin.Api.Importing.Columns;

/// <summary>Finds the price that customers pay among the prices of a table: net and gross, wholesale and retail, regular and sale.</summary>
internal sealed class PriceColumns
{
    private static readonly Vocabulary Price = new("price, Preis, precio, prix, tarif, PVP, VK, RRP, MSRP, UVP, netto, brutto");
    private static readonly Vocabulary NoAmount = new("type, measure, view, ID, ratio, percent, date, Datum, fecha, currency");
    private static readonly Vocabulary Sale = new(
        "sale, special, offer, discounted, reduced, promo, Angebot, Aktion, Sonder, rebajado, oferta, soldé"
    );
    private static readonly Vocabulary Start = new("start, starts, from, beginnt, empieza, début");
    private static readonly Vocabulary End = new("end, ends, to, until, endet, termina, fin");
    private static readonly Vocabulary Period = new("sale price effective date");
    private static readonly Vocabulary OnSale = new("on sale");

    private static readonly Vocabulary NotForCustomers = new(
        "cost, purchase, supply, supplier, wholesale, trade, dealer, compare, old, was, shipping, min, max, per",
        "Einkauf, EK, Händler, Großhandel, Versand, Grundpreis, Streichpreis, coste, costo, compra, mayorista, achat, grossiste"
    );

    private static readonly Vocabulary ForComparison = new("list, recommended, suggested, original, unit, RRP, MSRP, UVP, Listenpreis");
    private static readonly Vocabulary Net = new("net, ex, excl, exclud, without, before, netto, ohne, exkl, zzgl, neto, sin, HT");
    private static readonly Vocabulary Gross = new("gross, inc, incl, includ, with, brutto, inkl, mit, bruto, con, TTC");

    private readonly TableLocation _table;
    private readonly ImportSettings _settings;
    private readonly int? _startColumn;
    private readonly int? _endColumn;
    private readonly int? _periodColumn;
    private readonly int? _onSaleColumn;

    internal PriceColumns(TableLocation table, ImportSettings settings)
    {
        _table = table;
        _settings = settings;
        var known = table.FindColumns(ProductField.Price.Headings);
        var others = settings.HasPreview ? table.Header.Cells.Where(IsAmount).Select(cell => cell.Column) : [];
        Candidates = [.. known.Union(others).OrderBy(Rank)];
        var sales = Candidates.Where(IsSale).ToList();
        var regular = Candidates.Except(sales).Where(column => known.Contains(column) || IsGuess(column));
        Preselected = [.. sales.Take(1), .. regular.Take(1)];
        _startColumn = FindDate(Start);
        _endColumn = FindDate(End);
        _periodColumn = table.FindColumn(Period);
        _onSaleColumn = table.FindColumn(OnSale);

        // A cost price must not be published because the file has no other price.
        bool IsGuess(int column) => !NotForCustomers.OccursIn(GetHeading(column)) && HasPrices(column);
    }

    /// <summary>All columns with prices, the best one first.</summary>
    internal int[] Candidates { get; }

    /// <summary>The column of sale prices and that of regular prices, as far as the table has them.</summary>
    internal int[] Preselected { get; }

    /// <summary>Returns the price of a row: the sale price if it applies today, otherwise the regular one.</summary>
    internal Cell Pick(SheetRow row, IReadOnlyList<int> columns) =>
        columns switch
        {
            [var sale, var regular] => row[IsOnSale(row, row[sale]) ? sale : regular],
            [var only] => row[only],
            _ => Cell.Empty,
        };

    private static DateOnly? ReadDate(string text) =>
        DateOnly.TryParseExact(
            text.Trim().Split(' ', 'T')[0],
            ["yyyy-MM-dd", "M/d/yy", "d.M.yyyy"],
            CultureInfo.InvariantCulture,
            DateTimeStyles.None,
            out var day
        )
            ? day
            : null;

    private bool IsOnSale(SheetRow row, Cell sale)
    {
        // Some programs write 0 for a product without a sale price.
        if (PriceText.Parse(ProductField.Price.Read(sale)).GetValue('.') is not > 0 || StateWords.Parse(row[_onSaleColumn].Text) == false)
            return false;

        var period = row[_periodColumn].Text.Split('/');
        var start = ReadDate(period is [var first, _] ? first : row[_startColumn].Text);
        var end = ReadDate(period is [_, var last] ? last : row[_endColumn].Text);
        return (start ?? DateOnly.MinValue) <= _settings.Today && _settings.Today <= (end ?? DateOnly.MaxValue);
    }

    private bool IsAmount(Cell heading) =>
        Price.OccursIn(heading.Text)
        && !NoAmount.OccursIn(heading.Text)
        && (HasPrices(heading.Column) || (IsSale(heading.Column) && !_table.GetSamples(heading.Column).Any()));

    private bool IsSale(int column) =>
        GetHeading(column) is var heading
        && Sale.OccursIn(heading)
        && !NotForCustomers.OccursIn(heading)
        && !Start.OccursIn(heading)
        && !End.OccursIn(heading);

    private bool HasPrices(int column) =>
        _table.Samples.Any(row => PriceText.Parse(ProductField.Price.Read(row[column])).GetValue('.') is not null);

    private (bool IsInternal, bool IsEmpty, bool IsForComparison, bool HasOtherCurrency, bool IsNet, bool IsNotGross) Rank(int column)
    {
        var heading = GetHeading(column);
        var hasOtherCurrency = CurrencyColumns.FindInHeading(heading) is { } sign && !PriceMarks.IsSignOf(sign, _settings.Currency);
        return (
            NotForCustomers.OccursIn(heading),
            !HasPrices(column),
            ForComparison.OccursIn(heading),
            hasOtherCurrency,
            Net.OccursIn(heading),
            !Gross.OccursIn(heading)
        );
    }

    private int? FindDate(Vocabulary words) =>
        _table.Header.Cells.FirstOrDefault(cell => Sale.OccursIn(cell.Text) && words.OccursIn(cell.Text))?.Column;

    private string GetHeading(int column) => _table.Header[column].Text;
}

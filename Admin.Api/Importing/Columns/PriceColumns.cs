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
        "cost, purchase, supply, supplier, wholesale, trade, dealer, compare, old, was, shipping, min, max, per, total",
        "Einkauf, EK, Händler, Großhandel, Versand, Grundpreis, Streichpreis, Gesamt, coste, costo, compra, mayorista, achat, grossiste"
    );

    private static readonly Vocabulary ForComparison = new("list, recommended, suggested, original, unit, RRP, MSRP, UVP, Listenpreis");
    private static readonly Vocabulary Net = new("net, ex, excl, exclud, without, before, netto, ohne, exkl, zzgl, neto, sin, HT");
    private static readonly Vocabulary Gross = new("gross, inc, incl, includ, with, brutto, inkl, mit, bruto, con, TTC");

    private static readonly string[] DateFormats = ["yyyy-M-d", "yyyy/M/d", "M/d/yy", "M/d/yyyy", "d/M/yyyy", "d.M.yy", "d.M.yyyy"];

    private readonly TableLocation _table;
    private readonly ImportSettings _settings;
    private readonly int? _saleColumn;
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
        _saleColumn = settings.HasPreview && sales is [var sale, ..] ? sale : null;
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
            [var sale, var regular] => row[ReadAmount(row[sale]) is null || IsWithdrawn(row, row[sale]) ? regular : sale],
            [var only] => only == _saleColumn && IsWithdrawn(row, row[only]) ? Cell.Empty : row[only],
            _ => Cell.Empty,
        };

    internal static decimal? ReadAmount(Cell cell) => PriceText.Parse(ProductField.Price.Read(cell)).GetValue('.');

    /// <summary>A date such as 3/4/2026 has two meanings, and both must fit. A date that can't be read never fits.</summary>
    private static bool Fits(string text, Func<DateOnly, bool> condition)
    {
        var date = text.Trim().Split(' ', 'T')[0];
        var days = DateFormats
            .Select(format =>
                DateOnly.TryParseExact(date, format, CultureInfo.InvariantCulture, DateTimeStyles.None, out var day) ? day : (DateOnly?)null
            )
            .OfType<DateOnly>();
        return date.Length == 0 || (days.Any() && days.All(condition));
    }

    /// <summary>Whether a sale price doesn't apply today. Some programs write 0 for a product that has none.</summary>
    private bool IsWithdrawn(SheetRow row, Cell sale)
    {
        if (sale.IsEmpty || ReadAmount(sale) == 0 || YesNo.Parse(row[_onSaleColumn].Text) == false)
            return true;

        var period = row[_periodColumn].Text.Split('/');
        return !Fits(period is [var first, _] ? first : row[_startColumn].Text, start => start <= _settings.Today)
            || !Fits(period is [_, var last] ? last : row[_endColumn].Text, end => end >= _settings.Today);
    }

    private bool IsAmount(Cell heading) =>
        Price.OccursIn(heading.Text)
        && !NoAmount.OccursIn(heading.Text)
        && (
            IsSale(heading.Column)
                ? HasPrices(heading.Column) || !_table.GetSamples(heading.Column).Any()
                : HasPrices(heading.Column) && !IsSwitch(heading.Column)
        );

    /// <summary>A column such as "Show price" has only 0 and 1. A price that a program doesn't use is 0 in every row.</summary>
    private bool IsSwitch(int column) =>
        _table.GetSamples(column).All(text => text is "0" or "1") || _table.Samples.All(row => ReadAmount(row[column]) is null or 0);

    internal bool IsSale(int column) =>
        GetHeading(column) is var heading
        && Sale.OccursIn(heading)
        && !NotForCustomers.OccursIn(heading)
        && !Start.OccursIn(heading)
        && !End.OccursIn(heading);

    private bool HasPrices(int column) => _table.Samples.Any(row => ReadAmount(row[column]) is not null);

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

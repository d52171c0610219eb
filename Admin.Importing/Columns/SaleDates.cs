using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;

namespace Admin.Importing.Columns;

/// <summary>Decides whether the sale price or the discount of a row applies now.</summary>
public sealed class SaleDates
{
    private static readonly Vocabulary Period = new("sale price effective date");
    private static readonly Vocabulary PlainStart = new("valid from, start date, gültig ab, gültig von, válido desde, date de début");
    private static readonly Vocabulary PlainEnd = new("valid until, valid to, end date, gültig bis, válido hasta, date de fin");

    private readonly ImportSettings _settings;
    private readonly int? _start;
    private readonly int? _end;
    private readonly int? _period;
    private readonly DateOrder? _order;

    /// <param name="order">The user's answer, which counts if the dates don't show their order.</param>
    public SaleDates(TableLocation table, ColumnUses uses, ImportSettings settings, DateOrder? order)
    {
        _settings = settings;
        _start = uses.Find(Destination.SaleStart);
        _end = uses.Find(Destination.SaleEnd);
        _period = uses.Find(Destination.SalePeriod);
        _order = FindOrder([.. table.GetSamples(_start), .. table.GetSamples(_end)]) ?? order;
    }

    /// <summary>Call it only for a table with sale prices or discounts. Otherwise, its dates are about something else.</summary>
    internal static void Propose(TableLocation table, ColumnUses uses)
    {
        uses.Propose(Destination.SalePeriod, table.FindColumn(Period));
        uses.Propose(Destination.SaleStart, FindColumn(table, PriceWords.Start) ?? table.FindColumn(PlainStart));
        uses.Propose(Destination.SaleEnd, FindColumn(table, PriceWords.End) ?? table.FindColumn(PlainEnd));
    }

    /// <summary>Whether the sale runs in each way to read its dates. With a date that can't be read, it doesn't.</summary>
    public bool IsRunning(SheetRow row) => Judge(row).All(limit => limit.Verdicts is [true]);

    /// <summary>Returns a date that lets the sale run in only one order of day and month.</summary>
    public Cell? FindAmbiguous(SheetRow row) =>
        Judge(row) is var limits && limits.Any(limit => limit.Verdicts is [false])
            ? null
            : limits.FirstOrDefault(limit => limit.Verdicts.Length > 1)?.Cell;

    public Cell? FindUnreadable(SheetRow row) => Judge(row).FirstOrDefault(limit => limit.Verdicts is [])?.Cell;

    /// <summary>Returns a date on which the sale will start or end.</summary>
    public Cell? FindFuture(SheetRow row) => Judge(row).FirstOrDefault(limit => limit.Verdicts is [var runs] && runs == limit.IsEnd)?.Cell;

    private static int? FindColumn(TableLocation table, Vocabulary words) =>
        table.Header.Cells.FirstOrDefault(cell => PriceWords.IsAboutSale(cell.Text) && words.OccursIn(cell.Text))?.Column;

    /// <summary>A date such as 25/12/2026 shows the order for the whole file.</summary>
    private DateOrder? FindOrder(List<string> dates)
    {
        var orders = dates
            .Select(date =>
                Array.FindAll(Enum.GetValues<DateOrder>(), order => SaleTime.Read(date, order, _settings.Calendar, false).Any())
            )
            .Where(fitting => fitting.Length == 1)
            .Select(fitting => fitting[0]);
        return orders.Distinct().ToList() is [var only] ? only : null;
    }

    private Limit[] Judge(SheetRow row)
    {
        var (start, end) = (row[_start], row[_end]);
        if (row[_period] is { IsEmpty: false } period)
        {
            (start, end) = period.Text.Split('/') is [var first, var last]
                ? (period with { Text = first }, period with { Text = last })
                : (start, period);
        }

        return start.IsEmpty && end.IsEmpty ? [] : [.. Judge(start, isEnd: false), .. Judge(end, isEnd: true)];
    }

    /// <summary>PrestaShop writes zeros for a sale without a limit.</summary>
    private Limit[] Judge(Cell cell, bool isEnd)
    {
        var text = cell.Text.Trim();
        if (text is "" or "-" || text.StartsWith("0000-00-00", StringComparison.Ordinal))
            return [];

        var instants = SaleTime.Read(text, _order, _settings.Calendar, isEnd);
        return
        [
            new Limit(cell, isEnd, [.. instants.Select(instant => isEnd ? _settings.Now < instant : instant <= _settings.Now).Distinct()]),
        ];
    }

    /// <param name="Verdicts">Whether the date lets the sale run now, for the ways to read it that differ in this.</param>
    private sealed record Limit(Cell Cell, bool IsEnd, bool[] Verdicts);
}

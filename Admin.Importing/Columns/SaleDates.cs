using System.Text.RegularExpressions;
using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;

namespace Admin.Importing.Columns;

/// <summary>Decides whether the sale price or the discount of a row applies today.</summary>
public sealed partial class SaleDates
{
    private static readonly Vocabulary Period = new("sale price effective date");
    private static readonly Vocabulary PlainStart = new("valid from, start date, gültig ab, gültig von, válido desde, date de début");
    private static readonly Vocabulary PlainEnd = new("valid until, valid to, end date, gültig bis, válido hasta, date de fin");

    private static readonly string[] Formats = ["yyyy-M-d", "yyyy/M/d", "yyyy.M.d", "d.M.yy", "d.M.yyyy", "d-MMM-yy", "d-MMM-yyyy"];
    private static readonly string[] DayFirstFormats = ["d/M/yy", "d/M/yyyy", "d-M-yy", "d-M-yyyy"];
    private static readonly string[] MonthFirstFormats = ["M/d/yy", "M/d/yyyy", "M-d-yy", "M-d-yyyy"];

    private readonly DateOnly _today;
    private readonly int? _start;
    private readonly int? _end;
    private readonly int? _period;

    /// <summary>One of the two orders of day and month; null if it isn't known.</summary>
    private readonly ColumnMeaning? _order;

    /// <param name="hasSales">Whether the table has sale prices or discounts. Otherwise, its dates are about something else.</param>
    public SaleDates(TableLocation table, DateOnly today, MeaningChoices choices, bool hasSales)
    {
        _today = today;
        var start = hasSales ? FindColumn(table, PriceWords.Start) ?? table.FindColumn(PlainStart) : null;
        var end = hasSales ? FindColumn(table, PriceWords.End) ?? table.FindColumn(PlainEnd) : null;
        var period = hasSales ? table.FindColumn(Period) : null;
        int[] columns = [.. new[] { start, end, period }.OfType<int>().Distinct()];
        _order = FindOrder(order => columns.Any(column => choices.Is(column, order)))
            ?? GuessOrder(columns.SelectMany(column => table.GetSamples(column)));
        Readings = [.. columns.Select(column => choices.Read(column, _order, ColumnMeaning.DayFirst, ColumnMeaning.MonthFirst))];
        _start = choices.Is(start, ColumnMeaning.Unused) ? null : start;
        _end = choices.Is(end, ColumnMeaning.Unused) ? null : end;
        _period = choices.Is(period, ColumnMeaning.Unused) ? null : period;
    }

    public IReadOnlyList<ColumnReading> Readings { get; }

    /// <summary>Whether the dates include today in each way to read them. A date that can't be read includes no day.</summary>
    public bool IncludeToday(SheetRow row) => Judge(row).All(limit => limit.Verdicts is [true]);

    /// <summary>Returns a column whose date includes today in only one order of day and month.</summary>
    public int? FindAmbiguous(SheetRow row) =>
        Judge(row).Any(limit => limit.Verdicts is [false])
            ? null
            : Judge(row).FirstOrDefault(limit => limit.Verdicts.Length > 1)?.Cell.Column;

    public Cell? FindUnreadable(SheetRow row) => Judge(row).FirstOrDefault(limit => limit.Verdicts is [])?.Cell;

    private static int? FindColumn(TableLocation table, Vocabulary words) =>
        table.Header.Cells.FirstOrDefault(cell => PriceWords.IsAboutSale(cell.Text) && words.OccursIn(cell.Text))?.Column;

    /// <summary>A date such as 25/12/2026 shows the order for the whole file.</summary>
    private static ColumnMeaning? GuessOrder(IEnumerable<string> samples)
    {
        var dates = samples
            .Select(GetDate)
            .Where(date => ParseAs(date, DayFirstFormats).Length != ParseAs(date, MonthFirstFormats).Length)
            .ToList();
        return FindOrder(order => dates.Exists(date => Parse(date, order).Any()));
    }

    private static ColumnMeaning? FindOrder(Func<ColumnMeaning, bool> applies) =>
        (applies(ColumnMeaning.DayFirst), applies(ColumnMeaning.MonthFirst)) switch
        {
            (true, false) => ColumnMeaning.DayFirst,
            (false, true) => ColumnMeaning.MonthFirst,
            _ => null,
        };

    private static string GetDate(string text) => Time.Split(text.Trim(), 2)[0];

    private static IEnumerable<DateOnly> Parse(string date, ColumnMeaning? order) =>
        ParseAs(date, Formats)
            .Concat(order == ColumnMeaning.MonthFirst ? [] : ParseAs(date, DayFirstFormats))
            .Concat(order == ColumnMeaning.DayFirst ? [] : ParseAs(date, MonthFirstFormats));

    private static DateOnly[] ParseAs(string date, string[] formats) =>
        DateOnly.TryParseExact(date, formats, CultureInfo.InvariantCulture, DateTimeStyles.None, out var day) ? [day] : [];

    private IEnumerable<Limit> Judge(SheetRow row)
    {
        var (start, end) = (row[_start], row[_end]);
        if (row[_period] is var period && period.Text.Split('/') is [var first, var last])
            (start, end) = (period with { Text = first }, period with { Text = last });

        return Judge(start, day => day <= _today).Concat(Judge(end, day => day >= _today));
    }

    /// <summary>PrestaShop writes zeros for a sale without a limit.</summary>
    private Limit[] Judge(Cell cell, Func<DateOnly, bool> includesToday) =>
        GetDate(cell.Text) is var date && date is "" or "-" or "0000-00-00"
            ? []
            : [new Limit(cell, [.. Parse(date, _order).Select(includesToday).Distinct()])];

    [GeneratedRegex(@"\s|(?<=[0-9])T", RegexOptions.None, 5000)]
    private static partial Regex Time { get; }

    /// <param name="Verdicts">The different results of the ways to read the date.</param>
    private sealed record Limit(Cell Cell, bool[] Verdicts);
}

using Admin.Data.Insights;

namespace Admin.Api.Dashboard.Insights;

/// <summary>The figures of a range of days and of the range before it.</summary>
internal sealed class ComparedDays
{
    private const int MaxBars = 92;

    private readonly DayRange _days;
    private readonly Dictionary<DateOnly, Figures> _figures;
    private readonly FirstDays _first;

    private ComparedDays(DayRange days, DateOnly today, Dictionary<DateOnly, Figures> figures, FirstDays first)
    {
        _days = days;
        _figures = figures;
        _first = first;
        Periods = ComparedPeriods.Create(days, today);
        Total = Sum(days);
    }

    internal ComparedPeriods Periods { get; }

    internal Figures Total { get; }

    /// <summary>The first day with views, unless both ranges begin later.</summary>
    internal DateOnly? CountedSince => _first.Visits >= _days.Previous.From ? _first.Visits : null;

    internal Trend Views => Compare(figures => figures.Views, _first.Visits);

    internal Trend Clicks => Compare(figures => figures.Clicks, _first.Visits);

    internal Trend Likes => Compare(figures => figures.Likes, _first.Any);

    internal static async Task<ComparedDays> ReadAsync(
        VisitReport report,
        DayRange days,
        DateOnly today,
        CancellationToken cancellationToken
    ) =>
        new(
            days,
            today,
            await report.ByDayAsync(days with { From = days.Previous.From }, cancellationToken),
            await report.FindFirstDaysAsync(cancellationToken)
        );

    /// <summary>A long range has a bar for each week or for several. The first bar can then have fewer days.</summary>
    internal List<Bar> CreateBars(Func<Figures, long> figure)
    {
        var daysPerBar = _days.Length <= MaxBars ? 1 : 7 * (int)Math.Ceiling(_days.Length / (7.0 * MaxBars));
        List<Bar> bars = [];
        for (var last = _days.To; last >= _days.From; last = last.AddDays(-daysPerBar))
        {
            var part = DayRange.EndingOn(last, Math.Min(daysPerBar, last.DayNumber - _days.From.DayNumber + 1));
            var before = DayRange.EndingOn(last.AddDays(-_days.Length), part.Length);
            bars.Add(
                new Bar(part.From.ToDateTime(TimeOnly.MinValue), figure(Sum(part))) { Days = part.Length, Before = figure(Sum(before)) }
            );
        }

        bars.Reverse();
        return bars;
    }

    private Trend Compare(Func<Figures, long> figure, DateOnly? firstDay) =>
        new(figure(Sum(Periods.Current)), figure(Sum(Periods.Before)), Periods, firstDay);

    private Figures Sum(DayRange days) =>
        Figures.Sum(Enumerable.Range(0, days.Length).Select(offset => _figures.GetValueOrDefault(days.From.AddDays(offset))));
}

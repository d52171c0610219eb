using Admin.Data.Insights;

namespace Admin.Application.Insights;

/// <summary>The figures of a range of days and of the range before it.</summary>
public sealed class ComparedDays
{
    private readonly Dictionary<DateOnly, Figures> _figures;
    private readonly FirstDays _first;

    private ComparedDays(DayRange days, DateOnly today, Dictionary<DateOnly, Figures> figures, FirstDays first)
    {
        Days = days;
        _figures = figures;
        _first = first;
        Periods = ComparedPeriods.Create(days, today);
        Total = Sum(days);
    }

    public DayRange Days { get; }

    public ComparedPeriods Periods { get; }

    public Figures Total { get; }

    /// <summary>The first day with views, unless both ranges begin later.</summary>
    public DateOnly? CountedSince => _first.Visits >= Days.Previous.From ? _first.Visits : null;

    public Trend Views => Compare(figures => figures.Views, _first.Visits);

    public Trend Clicks => Compare(figures => figures.Clicks, _first.Visits);

    public Trend Likes => Compare(figures => figures.Likes, _first.Any);

    public static async Task<ComparedDays> ReadAsync(
        VisitReport report,
        DayRange days,
        DateOnly today,
        CancellationToken cancellationToken
    ) =>
        new(
            days,
            today,
            await report.ByDayAsync(days with { From = days.Previous.From }, cancellationToken),
            await report.FindFirstDaysAsync(today, cancellationToken)
        );

    public Figures Sum(DayRange days) =>
        Figures.Sum(Enumerable.Range(0, days.Length).Select(offset => _figures.GetValueOrDefault(days.From.AddDays(offset))));

    private Trend Compare(Func<Figures, long> figure, DateOnly? firstDay) =>
        new(figure(Sum(Periods.Current)), figure(Sum(Periods.Before)), Periods, firstDay);
}

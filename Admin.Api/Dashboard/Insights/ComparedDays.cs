using Admin.Data.Insights;

namespace Admin.Api.Dashboard.Insights;

/// <summary>The figures of a range of days and of the range before it.</summary>
internal sealed class ComparedDays
{
    private const int MaxBars = 92;

    private readonly DayRange _days;
    private readonly Dictionary<DateOnly, Figures> _figures;

    private ComparedDays(DayRange days, Dictionary<DateOnly, Figures> figures, DateOnly? firstDay)
    {
        _days = days;
        _figures = figures;
        Total = Sum(days);
        CountedSince = firstDay > days.Previous.From ? firstDay : null;
    }

    internal Figures Total { get; }

    /// <summary>The first day with views, if one of the two ranges begins earlier.</summary>
    internal DateOnly? CountedSince { get; }

    internal Trend Views => new(Total.Views, Before.Views, IsComparable: CountedSince is null);

    internal Trend Clicks => new(Total.Clicks, Before.Clicks, IsComparable: CountedSince is null);

    internal Trend Likes => new(Total.Likes, Before.Likes);

    private Figures Before => Sum(_days.Previous);

    internal static async Task<ComparedDays> ReadAsync(VisitReport report, DayRange days, CancellationToken cancellationToken) =>
        new(
            days,
            await report.ByDayAsync(days with { From = days.Previous.From }, cancellationToken),
            await report.FindFirstDayAsync(cancellationToken)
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

    private Figures Sum(DayRange days) =>
        Figures.Sum(Enumerable.Range(0, days.Length).Select(offset => _figures.GetValueOrDefault(days.From.AddDays(offset))));
}

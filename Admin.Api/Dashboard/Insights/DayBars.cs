using Admin.Application.Insights;
using Admin.Data.Insights;

namespace Admin.Api.Dashboard.Insights;

internal static class DayBars
{
    private const int MaxBars = 92;

    /// <summary>A long range has a bar for each week or for several. The first bar can then have fewer days.</summary>
    internal static List<Bar> CreateBars(this ComparedDays compared, Func<Figures, long> figure)
    {
        var days = compared.Days;
        var daysPerBar = days.Length <= MaxBars ? 1 : 7 * (int)Math.Ceiling(days.Length / (7.0 * MaxBars));
        List<Bar> bars = [];
        for (var last = days.To; last >= days.From; last = last.AddDays(-daysPerBar))
        {
            var part = DayRange.EndingOn(last, Math.Min(daysPerBar, last.DayNumber - days.From.DayNumber + 1));
            var before = DayRange.EndingOn(last.AddDays(-days.Length), part.Length);
            bars.Add(
                new Bar(part.From.ToDateTime(TimeOnly.MinValue), figure(compared.Sum(part)))
                {
                    Days = part.Length,
                    Before = figure(compared.Sum(before)),
                }
            );
        }

        bars.Reverse();
        return bars;
    }
}

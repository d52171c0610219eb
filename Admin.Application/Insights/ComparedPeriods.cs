using Admin.Data.Insights;

namespace Admin.Application.Insights;

/// <summary>The days of a period that have ended, and the same days of the period before. Today would always look like a loss.</summary>
/// <param name="IsRunning">Whether the period has further days.</param>
/// <param name="HasWholeDay">If it is false, the two ranges are the whole periods, and can't be compared.</param>
public sealed record ComparedPeriods(DayRange Current, DayRange Before, bool IsRunning, bool HasWholeDay)
{
    public static ComparedPeriods Create(DayRange days, DateOnly today)
    {
        if (days.To < today || days.From >= today)
            return new ComparedPeriods(days, days.Previous, IsRunning: days.To >= today, HasWholeDay: days.From < today);

        var ended = days with { To = today.AddDays(-1) };
        return new ComparedPeriods(
            ended,
            DayRange.EndingOn(ended.To.AddDays(-days.Length), ended.Length),
            IsRunning: true,
            HasWholeDay: true
        );
    }
}

namespace Admin.Data.Insights;

/// <param name="Source">A host name; empty if the browsers named no site; null for the hosts that exceeded a limit.</param>
public sealed record SourceSum(string? Source, long Arrivals);

public static class SourceReport
{
    /// <summary>Returns the sites from which visitors came on some days, the most frequent first.</summary>
    public static IQueryable<SourceSum> SumSources(this AdminDbContext db, DayRange days) =>
        db
            .Arrivals.Where(row => row.Day >= days.From && row.Day <= days.To && row.Arrivals > 0)
            .GroupBy(row => row.Source)
            .Select(same => new { Source = same.Key, Arrivals = same.Sum(row => row.Arrivals) })
            .OrderByDescending(sum => sum.Arrivals)
            .ThenBy(sum => sum.Source)
            .Select(sum => new SourceSum(sum.Source == ArrivalCount.OtherSource ? null : sum.Source, sum.Arrivals));
}

using Admin.Data.Insights;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Insights;

/// <summary>What the overview shows of the past seven days.</summary>
internal sealed record WeekInsights(
    Figures Total,
    Trend Views,
    Trend Clicks,
    IReadOnlyList<SearchSum> NotFound,
    IReadOnlyList<TopProduct> MostViewed
)
{
    internal const int Days = 7;

    private const int Listed = 5;

    /// <returns>Null if the shop doesn't count visits.</returns>
    internal static async Task<WeekInsights?> ReadAsync(AdminDbContext db, TimeProvider time, CancellationToken cancellationToken)
    {
        if (!(await StoredShop.ReadAsync(db, cancellationToken)).Identity.CountsVisits)
            return null;

        var week = DayRange.EndingOn(DayRange.Today(time), Days);
        var report = new VisitReport(db);
        var days = await ComparedDays.ReadAsync(report, week, today: week.To, cancellationToken);
        return new WeekInsights(
            days.Total,
            days.Views,
            days.Clicks,
            await db.SumSearchesAsync(week, found: false, skip: 0, Listed, cancellationToken),
            await report.FindMostViewedAsync(week, Listed, cancellationToken)
        );
    }
}

using Admin.Data.Insights;
using ProductPlatform.Catalogue;

namespace Admin.Application.Insights;

/// <summary>What the overview shows of the past seven days, and what stands out in the past thirty.</summary>
public sealed record WeekInsights(
    Figures Total,
    Trend Views,
    Trend Clicks,
    IReadOnlyList<SearchSum> NotFound,
    IReadOnlyList<TopProduct> MostViewed,
    IReadOnlyList<Finding> Notable
)
{
    public const int Days = 7;

    /// <summary>A small shop has too few visits in a week for anything to stand out.</summary>
    private const int NotableDays = 30;
    private const int Listed = 5;

    /// <returns>Null if the shop doesn't count visits.</returns>
    public static async Task<WeekInsights?> ReadAsync(AdminDbContext db, TimeProvider time, CancellationToken cancellationToken)
    {
        var shop = (await StoredShop.ReadAsync(db, cancellationToken)).Identity;
        if (!shop.CountsVisits)
            return null;

        var calendar = ShopCalendar.For(shop);
        var week = DayRange.EndingToday(calendar.GetToday(time), Days);
        var report = new VisitReport(db, calendar);
        var days = await ComparedDays.ReadAsync(report, week, today: week.To, cancellationToken);
        return new WeekInsights(
            days.Total,
            days.Views,
            days.Clicks,
            await db.SumSearchesAsync(week, found: false, skip: 0, Listed, cancellationToken),
            await report.FindMostViewedAsync(week, Listed, cancellationToken),
            await FindNotableAsync(db, shop, week, cancellationToken)
        );
    }

    /// <summary>Returns what stands out in the thirty days that end with the week.</summary>
    public static async Task<List<Finding>> FindNotableAsync(
        AdminDbContext db,
        ShopIdentity shop,
        DayRange week,
        CancellationToken cancellationToken
    )
    {
        var days = week with { From = week.To.AddDays(1 - NotableDays) };
        var products = await new VisitReport(db, ShopCalendar.For(shop)).ByProductAsync(days, cancellationToken);
        return Findings.Find(
            await ObservedProduct.ReadAsync(db, [.. products.Take(Findings.MaxCandidates)], shop, cancellationToken),
            await db.SumSearchesAsync(days, found: false, skip: 0, Listed, cancellationToken)
        );
    }
}

using Admin.Data.Insights;
using NodaTime;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Likes;

/// <summary>Adds up the stored likes per quarter of an hour to hours or days in the time zone of the user.</summary>
internal sealed class LikesOverTime(AdminDbContext db, TimeProvider time)
{
    /// <summary>Likes of all products or of one, per hour for a single day and otherwise per day.</summary>
    internal async Task<BarChart> ChartAsync(int days, int? product, DateTimeZone zone, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow().UtcDateTime;
        var hourly = days == 1;
        var last = Begin(now, zone, hourly);
        var first = hourly ? last.AddHours(-23) : last.AddDays(1 - days);
        var since = ZoneTime.ToUtc(first, zone);
        var rows = await db
            .LikePeriods.AsNoTracking()
            .Where(likes => likes.Start >= since && (product == null || likes.ProductId == product))
            .GroupBy(likes => likes.Start)
            .Select(group => new { Start = group.Key, Likes = group.Sum(likes => (long)likes.Likes) })
            .ToListAsync(cancellationToken);

        var sums = rows.GroupBy(row => Begin(row.Start, zone, hourly))
            .ToDictionary(group => group.Key, group => group.Sum(row => row.Likes));
        var bars = Enumerable
            .Range(0, hourly ? 24 : days)
            .Select(step => hourly ? first.AddHours(step) : first.AddDays(step))
            .Select(begin => new Bar(begin, sums.GetValueOrDefault(begin)) { Days = hourly ? 0 : 1 })
            .ToList();
        return new BarChart(bars, T("Likes"), Counted(bars.Sum(bar => bar.Value), "{0} like", "{0} likes"), T("No likes in this period"));
    }

    internal async Task<long> TodayAsync(DateTimeZone zone, CancellationToken cancellationToken)
    {
        var since = ZoneTime.GetStartOfDay(time.GetUtcNow().UtcDateTime, zone);
        return await db.LikePeriods.Where(likes => likes.Start >= since).SumAsync(likes => (long)likes.Likes, cancellationToken);
    }

    internal async Task<IReadOnlyList<TopProduct>> TopAsync(int days, int count, DateTimeZone zone, CancellationToken cancellationToken)
    {
        var since = ZoneTime.ToUtc(Begin(time.GetUtcNow().UtcDateTime, zone, hourly: false).AddDays(1 - days), zone);
        var sums = db
            .LikePeriods.Where(likes => likes.Start >= since)
            .GroupBy(likes => likes.ProductId)
            .Select(group => new { Id = group.Key, Likes = group.Sum(likes => (long)likes.Likes) });
        return await db
            .Products.Join(sums, product => product.Id, sum => sum.Id, (product, sum) => new { product, sum.Likes })
            .OrderByDescending(row => row.Likes)
            .ThenBy(row => row.product.Id)
            .Take(count)
            .Select(row => new TopProduct(row.product.Id, row.product.Title, row.product.Image, row.Likes))
            .ToListAsync(cancellationToken);
    }

    private static DateTime Begin(DateTime utc, DateTimeZone zone, bool hourly)
    {
        var local = ZoneTime.ToLocal(utc, zone);
        return hourly ? local.Date.AddHours(local.Hour) : local.Date;
    }
}

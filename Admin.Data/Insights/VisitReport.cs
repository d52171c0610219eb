using Admin.Data.Likes;
using ProductPlatform.Catalogue;

namespace Admin.Data.Insights;

/// <summary>The sums of a product, a day or a range of days.</summary>
public readonly record struct Figures(long Views, long Likes, long Clicks)
{
    /// <summary>With fewer views, a rate says little.</summary>
    public const int MinViewsForRates = 20;

    /// <summary>Null with too few views. It can exceed 1, because visitors also like products in lists.</summary>
    public double? LikesPerView => PerView(Likes);

    /// <summary>Null with too few views.</summary>
    public double? ClicksPerView => PerView(Clicks);

    public static Figures Sum(IEnumerable<Figures> parts) =>
        parts.Aggregate(default(Figures), (sum, part) => new(sum.Views + part.Views, sum.Likes + part.Likes, sum.Clicks + part.Clicks));

    private double? PerView(long count) => Views < MinViewsForRates ? null : (double)count / Views;
}

/// <param name="Visits">The first day with a view or a click; null if there is none.</param>
/// <param name="Any">The first day with one of these or a like. Before it, the shop probably wasn't open.</param>
public sealed record FirstDays(DateOnly? Visits, DateOnly? Any);

public sealed record ProductFigures(int Id, string Title, Figures Figures);

/// <param name="Count">The views or the likes by which the product is ranked.</param>
public sealed record TopProduct(int Id, string Title, string Image, long Count);

/// <summary>Adds up the views, likes and clicks of all products, of a category or of one product.</summary>
public sealed class VisitReport(AdminDbContext db, ShopCalendar calendar, Category? category = null, int? product = null)
{
    /// <summary>Returns the days that have figures. Without a category, they include those of deleted products.</summary>
    public async Task<Dictionary<DateOnly, Figures>> ByDayAsync(DayRange days, CancellationToken cancellationToken)
    {
        var visits = await Visits(days)
            .GroupBy(row => row.Day)
            .Select(day => new
            {
                Day = day.Key,
                Views = day.Sum(row => row.Views),
                Clicks = day.Sum(row => row.Clicks),
            })
            .ToDictionaryAsync(day => day.Day, day => new Figures(day.Views, Likes: 0, day.Clicks), cancellationToken);
        // Likes are stored by quarters of an hour, which fit the days of each time zone.
        var likes = await Likes(days)
            .GroupBy(row => row.Start)
            .Select(period => new { Start = period.Key, Likes = period.Sum(row => (long)row.Likes) })
            .ToListAsync(cancellationToken);
        foreach (var day in likes.GroupBy(period => calendar.GetDay(period.Start), period => period.Likes))
            visits[day.Key] = visits.GetValueOrDefault(day.Key) with { Likes = day.Sum() };
        return visits.GroupBy(day => day.Key > days.To ? days.To : day.Key, day => day.Value).ToDictionary(day => day.Key, Figures.Sum);
    }

    /// <summary>Returns the existing products that have figures, the most viewed first.</summary>
    public async Task<List<ProductFigures>> ByProductAsync(DayRange days, CancellationToken cancellationToken)
    {
        var visited = await Visits(days)
            .GroupBy(row => row.ProductId)
            .Select(same => new
            {
                Id = same.Key,
                Views = same.Sum(row => row.Views),
                Clicks = same.Sum(row => row.Clicks),
            })
            .Join(
                db.Products,
                sum => sum.Id,
                row => row.Id,
                (sum, row) =>
                    new
                    {
                        sum.Id,
                        row.Title,
                        sum.Views,
                        sum.Clicks,
                    }
            )
            .ToDictionaryAsync(
                sum => sum.Id,
                sum => new ProductFigures(sum.Id, sum.Title, new(sum.Views, Likes: 0, sum.Clicks)),
                cancellationToken
            );
        var liked = await Likes(days)
            .GroupBy(row => row.ProductId)
            .Select(same => new { Id = same.Key, Likes = same.Sum(row => (long)row.Likes) })
            .Join(
                db.Products,
                sum => sum.Id,
                row => row.Id,
                (sum, row) =>
                    new
                    {
                        sum.Id,
                        row.Title,
                        sum.Likes,
                    }
            )
            .ToListAsync(cancellationToken);
        foreach (var sum in liked)
        {
            var figures = visited.GetValueOrDefault(sum.Id)?.Figures ?? default;
            visited[sum.Id] = new ProductFigures(sum.Id, sum.Title, figures with { Likes = sum.Likes });
        }

        return
        [
            .. visited.Values.OrderByDescending(row => row.Figures.Views).ThenByDescending(row => row.Figures.Likes).ThenBy(row => row.Id),
        ];
    }

    public Task<List<TopProduct>> FindMostViewedAsync(DayRange days, int count, CancellationToken cancellationToken) =>
        Visits(days)
            .Where(row => row.Views > 0)
            .GroupBy(row => row.ProductId)
            .Select(same => new { Id = same.Key, Views = same.Sum(row => row.Views) })
            .Join(
                db.Products,
                sum => sum.Id,
                row => row.Id,
                (sum, row) =>
                    new
                    {
                        sum.Id,
                        row.Title,
                        row.Image,
                        sum.Views,
                    }
            )
            .OrderByDescending(row => row.Views)
            .ThenBy(row => row.Id)
            .Take(count)
            .Select(row => new TopProduct(row.Id, row.Title, row.Image, row.Views))
            .ToListAsync(cancellationToken);

    /// <summary>Returns the views of a few products.</summary>
    public Task<Dictionary<int, long>> ReadViewsAsync(List<int> ids, DayRange days, CancellationToken cancellationToken) =>
        db
            .ProductVisits.Where(row => ids.Contains(row.ProductId) && row.Day >= days.From && row.Day <= days.LastStored)
            .GroupBy(row => row.ProductId)
            .Select(same => new { Id = same.Key, Views = same.Sum(row => row.Views) })
            .ToDictionaryAsync(sum => sum.Id, sum => sum.Views, cancellationToken);

    /// <summary>Returns when the figures of the whole shop begin.</summary>
    public async Task<FirstDays> FindFirstDaysAsync(DateOnly today, CancellationToken cancellationToken)
    {
        var stored = await db.ProductVisits.MinAsync(row => (DateOnly?)row.Day, cancellationToken);
        var visits = stored > today ? today : stored;
        var like = await db.LikePeriods.MinAsync(row => (DateTime?)row.Start, cancellationToken);
        return new FirstDays(visits, new[] { visits, like is { } start ? calendar.GetDay(start) : null }.Min());
    }

    private IQueryable<ProductVisits> Visits(DayRange days)
    {
        var rows = db.ProductVisits.Where(row => row.Day >= days.From && row.Day <= days.LastStored);
        return SelectedIds() is { } ids ? rows.Where(row => ids.Contains(row.ProductId)) : rows;
    }

    private IQueryable<LikePeriod> Likes(DayRange days)
    {
        var start = calendar.GetStart(days.From);
        var end = calendar.GetStart(days.To.AddDays(1));
        var rows = db.LikePeriods.Where(row => row.Start >= start && row.Start < end);
        return SelectedIds() is { } ids ? rows.Where(row => ids.Contains(row.ProductId)) : rows;
    }

    /// <returns>Null for all products.</returns>
    private IQueryable<int>? SelectedIds()
    {
        if (product is { } id)
            return db.Products.Where(row => row.Id == id).Select(row => row.Id);

        return category is null ? null : db.Products.InCategory(category).Select(row => row.Id);
    }
}

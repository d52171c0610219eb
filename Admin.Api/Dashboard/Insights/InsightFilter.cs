using Admin.Data.Insights;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Insights;

/// <summary>The days, and the category or product, that the URL of the page or of its export selects.</summary>
internal sealed record InsightFilter(ShopIdentity Shop, DayRange Days, Category? Category)
{
    /// <summary>The numbers of days up to today that the page offers.</summary>
    internal static readonly int[] Spans = [1, 7, 30, 90, 365];

    /// <summary>The longest retention that can be configured.</summary>
    private const int MaxDays = 3660;

    internal int? Product { get; init; }

    internal ShopCalendar Calendar => ShopCalendar.For(Shop);

    /// <summary>One of <see cref="Spans"/>; null for other days.</summary>
    internal int? Span { get; private init; }

    /// <param name="span">Applies if it is one of <see cref="Spans"/> and the URL names no days.</param>
    /// <exception cref="InvalidFilterException">An argument is invalid.</exception>
    internal static async Task<InsightFilter> ReadAsync(
        IQueryCollection query,
        int span,
        AdminDbContext db,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var shop = (await StoredShop.ReadAsync(db, cancellationToken)).Identity;
        var today = ShopCalendar.For(shop).GetToday(time);
        var days = ReadDays(query, span, today);
        var category = query.Text("category") is { Length: > 0 } name ? await db.Products.FindCategoryAsync(name, cancellationToken) : null;
        return new InsightFilter(shop, days, category) { Span = days.To == today && Spans.Contains(days.Length) ? days.Length : null };
    }

    internal VisitReport CreateReport(AdminDbContext db) => new(db, Calendar, Category, Product);

    private static DayRange ReadDays(IQueryCollection query, int span, DateOnly today)
    {
        var from = query.Value("from", DayRange.ParseDay);
        var to = query.Value("to", DayRange.ParseDay);
        if (from is null && to is null && Spans.Contains(span))
            return DayRange.EndingToday(today, span);

        // The two date fields can't prevent the wrong order.
        var days = DayRange.Complete(from, to, today);
        days = days.From <= days.To ? days : new DayRange(days.To, days.From).AsOf(today);
        return days.Length <= MaxDays ? days : throw new InvalidFilterException("from");
    }
}

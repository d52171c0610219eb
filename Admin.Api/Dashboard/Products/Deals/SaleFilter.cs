using Admin.Api.Dashboard.Lists;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products.Deals;

/// <summary>Limits a list to the pieces that were sold in a period, or whose sale has no date: <c>sold=2026-11</c> or <c>sold=unknown</c>.</summary>
/// <param name="Period">In the shop's time zone; null for sales without a date.</param>
internal readonly record struct SaleFilter(Period? Period)
{
    internal const string Name = "sold";
    private const string Unknown = "unknown";

    internal string Text => Period?.Text ?? Unknown;

    internal string Label =>
        Period switch
        {
            null => T("Without a date"),
            { Start: var start, End: var end } when end == start.AddMonths(1) => start.ToString("Y", PageCulture.Current),
            { Text: var text } => text,
        };

    internal static SaleFilter? Parse(string text) =>
        text == Unknown ? new SaleFilter(Period: null)
        : Lists.Period.Parse(text) is { } period ? new SaleFilter(period)
        : null;

    internal static SaleFilter ForMonth(DateOnly day) => new(Lists.Period.Parse(day.ToString("yyyy-MM", CultureInfo.InvariantCulture)));

    internal IQueryable<Product> Apply(IQueryable<Product> rows, ShopCalendar calendar) =>
        Period?.ToUtc(calendar.Zone) is var (start, end)
            ? rows.Where(row => row.SoldOut && row.SoldAt >= start && row.SoldAt < end)
            : rows.Where(row => row.SoldOut && row.SoldAt == null);

    internal bool Contains(DateOnly? day) => Period is { } period ? day >= period.Start && day < period.End : day is null;
}

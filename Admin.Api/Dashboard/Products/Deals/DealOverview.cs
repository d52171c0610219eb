using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products.Deals;

/// <summary>The sales and the reservations that the overview of a shop of single pieces begins with.</summary>
/// <param name="Months">This month and the last.</param>
/// <param name="Longest">The pieces that have been reserved for the longest time.</param>
internal sealed record DealOverview(
    ShopIdentity Shop,
    IReadOnlyList<(SaleFilter Month, SaleSum Sum)> Months,
    int Reserved,
    IReadOnlyList<(Product Product, string? Note)> Longest
)
{
    private const int MaxListed = 5;

    internal static async Task<DealOverview> ReadAsync(
        AdminDbContext db,
        ShopIdentity shop,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var calendar = ShopCalendar.For(shop);
        var today = calendar.GetToday(time);
        SaleFilter[] months = [SaleFilter.ForMonth(today), SaleFilter.ForMonth(today.AddMonths(-1))];
        var since = calendar.GetStart(months[^1].Period!.Value.Start);
        var sales = await Sales.ReadAsync(db.Products.Where(row => row.SoldAt >= since), _ => true, calendar, cancellationToken);

        var reserved = db.Products.AsNoTracking().Where(row => row.Reserved && !row.SoldOut);
        var longest = await reserved.OrderBy(row => row.ReservedAt).ThenBy(row => row.Id).Take(MaxListed).ToListAsync(cancellationToken);
        var notes = await db.ReadNotesAsync(longest.Select(row => row.Id), cancellationToken);
        return new DealOverview(
            shop,
            [.. months.Select(month => (month, sales.Sum(month)))],
            await reserved.CountAsync(cancellationToken),
            longest.ConvertAll(row => (row, notes.GetValueOrDefault(row.Id)))
        );
    }
}

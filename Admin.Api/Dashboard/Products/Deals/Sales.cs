using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products.Deals;

/// <param name="WithoutPrice">The pieces that the amount lacks.</param>
internal sealed record SaleSum(int Pieces, decimal Amount, int WithoutPrice);

/// <summary>The sold pieces of a list, by their days in the shop's time zone.</summary>
internal sealed class Sales(List<(DateOnly? Day, decimal? Price)> sales)
{
    /// <param name="includes">Gets the ID of each sold piece among the rows.</param>
    internal static async Task<Sales> ReadAsync(
        IQueryable<Product> rows,
        Predicate<int> includes,
        ShopCalendar calendar,
        CancellationToken cancellationToken
    )
    {
        var sold = await rows.Where(row => row.SoldOut)
            .Select(row => new
            {
                row.Id,
                row.SoldAt,
                row.DealPrice,
            })
            .ToListAsync(cancellationToken);
        return new Sales([
            .. sold.Where(row => includes(row.Id))
                .Select(row => (row.SoldAt is { } at ? calendar.GetDay(at) : (DateOnly?)null, row.DealPrice)),
        ]);
    }

    /// <param name="filter">Null for all sales.</param>
    internal SaleSum Sum(SaleFilter? filter) =>
        Sum([.. sales.Where(sale => filter?.Contains(sale.Day) != false).Select(sale => sale.Price)]);

    /// <summary>Returns the months with a sale, newest first, and then the sales without a date.</summary>
    internal IEnumerable<(SaleFilter Month, SaleSum Sum)> ListMonths() =>
        from sale in sales
        group sale.Price by sale.Day?.AddDays(1 - sale.Day.Value.Day) into month
        orderby month.Key descending
        select (month.Key is { } first ? SaleFilter.ForMonth(first) : new SaleFilter(Period: null), Sum([.. month]));

    private static SaleSum Sum(List<decimal?> prices) => new(prices.Count, prices.Sum() ?? 0, prices.Count(price => price is null));
}

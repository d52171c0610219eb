using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Receiving;

namespace Admin.Data.Insights;

/// <summary>Adds the sums of events to those of their days. It locks no product, so it never delays a like.</summary>
public sealed class VisitCounter : IBatchHandler<AdminDbContext, VisitsCounted>
{
    /// <summary>Searches for further texts of a day count without their text.</summary>
    public const int MaxTextsPerDay = 2000;

    public async Task HandleAsync(AdminDbContext db, IReadOnlyList<VisitsCounted> events, CancellationToken cancellationToken)
    {
        foreach (var day in events.GroupBy(visits => visits.Day).OrderBy(day => day.Key))
        {
            await LockDayAsync(db, day.Key, cancellationToken);
            await AddProductsAsync(db, day.Key, day.SelectMany(visits => visits.Products), cancellationToken);
            await AddSearchesAsync(db, day.Key, [.. day.SelectMany(visits => visits.Searches)], cancellationToken);
        }
    }

    /// <summary>Locks a row of the day, so that several workers together keep the limit of texts. A new row has no searches.</summary>
    private static Task<int> LockDayAsync(AdminDbContext db, DateOnly day, CancellationToken cancellationToken) =>
        db.Database.ExecuteSqlAsync(
            $"""
            INSERT INTO searches (day, text_key, found, is_sample, searches) VALUES ({day}, {SearchCount.OtherKey}, FALSE, FALSE, 0)
            ON DUPLICATE KEY UPDATE searches = searches
            """,
            cancellationToken
        );

    private static Task AddProductsAsync(
        AdminDbContext db,
        DateOnly day,
        IEnumerable<CountedProduct> products,
        CancellationToken cancellationToken
    ) =>
        SumRows.AddAsync(
            db,
            "product_visits (day, product_id, is_sample, views, clicks)",
            "views = views + VALUES(views), clicks = clicks + VALUES(clicks)",
            products
                .GroupBy(product => product.Id)
                .Select(same =>
                    new object?[] { day, same.Key, false, same.Sum(part => (long)part.Views), same.Sum(part => (long)part.Clicks) }
                ),
            cancellationToken
        );

    private static async Task AddSearchesAsync(
        AdminDbContext db,
        DateOnly day,
        List<CountedSearch> searches,
        CancellationToken cancellationToken
    )
    {
        if (searches.Count == 0)
            return;

        var texts = await db
            .Searches.Where(row => row.Day == day && !row.IsSample && row.TextKey != SearchCount.OtherKey)
            .Select(row => row.TextKey)
            .ToHashSetAsync(cancellationToken);
        Dictionary<(string? Text, bool Found), (long Searches, long Similar)> sums = [];
        foreach (var search in searches)
        {
            var key = SearchCount.GetKey(search.Text);
            if (search.Text is not null && texts.Count < MaxTextsPerDay)
                texts.Add(key);

            var row = (texts.Contains(key) ? search.Text : null, search.Found);
            var sum = sums.GetValueOrDefault(row);
            sums[row] = (sum.Searches + search.Searches, sum.Similar + search.Similar);
        }

        await SumRows.AddAsync(
            db,
            "searches (day, text_key, found, is_sample, text, searches, similar)",
            "searches = searches + VALUES(searches), similar = similar + VALUES(similar)",
            sums.Select(sum =>
                new object?[]
                {
                    day,
                    SearchCount.GetKey(sum.Key.Text),
                    sum.Key.Found,
                    false,
                    sum.Key.Text,
                    sum.Value.Searches,
                    sum.Value.Similar,
                }
            ),
            cancellationToken
        );
    }
}

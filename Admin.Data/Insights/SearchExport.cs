using System.Globalization;
using System.Runtime.CompilerServices;

namespace Admin.Data.Insights;

/// <summary>Reads all searches of a period. Visitors decide how many there are, so only their sums are in memory, and a part of the texts.</summary>
public static class SearchExport
{
    private const int TextsPerQuery = 500;

    /// <summary>Returns the searches in the order of <see cref="SearchReport.SumSearchesAsync"/>.</summary>
    public static async Task<IAsyncEnumerable<SearchSum>> ReadAsync(AdminDbContext db, DayRange days, CancellationToken cancellationToken)
    {
        const string statement = """
            SELECT text_key, MAX(day), CAST(SUM(searches) AS SIGNED) AS total, found, CAST(SUM(similar) AS SIGNED)
            FROM searches
            WHERE day BETWEEN {0} AND {1} AND searches > 0
            GROUP BY text_key, found
            ORDER BY total DESC, text_key, found
            """;
        var sums = await db.InTransactionAsync(
            token =>
                db.ReadRowsAsync(
                    statement,
                    [days.From, days.LastStored],
                    row => new Sum(row.GetInt64(0), row.GetFieldValue<DateOnly>(1), row.GetInt64(2), row.GetBoolean(3), row.GetInt64(4)),
                    token
                ),
            cancellationToken
        );
        return AddTextsAsync(db, sums, cancellationToken);
    }

    private static async IAsyncEnumerable<SearchSum> AddTextsAsync(
        AdminDbContext db,
        List<Sum> sums,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        foreach (var part in sums.Chunk(TextsPerQuery))
        {
            // The statement has only dates and numbers. A thousand parameters would take longer than the query.
            var days = part.GroupBy(sum => sum.LastDay, sum => sum.Key.ToString(CultureInfo.InvariantCulture));
            var keys = string.Join(
                " OR ",
                days.Select(day => $"(day = '{DayRange.ToText(day.Key)}' AND text_key IN ({string.Join(',', day)}))")
            );
            var rows = await db.InTransactionAsync(
                token =>
                    db.ReadRowsAsync(
                        $"SELECT text_key, text FROM searches WHERE {keys}",
                        [],
                        row => (Key: row.GetInt64(0), Text: row.IsDBNull(1) ? null : row.GetString(1)),
                        token
                    ),
                cancellationToken
            );

            // The retention can have removed a text meanwhile.
            var texts = rows.DistinctBy(row => row.Key).ToDictionary();
            foreach (var sum in part.Where(sum => texts.ContainsKey(sum.Key)))
                yield return new SearchSum(texts[sum.Key], sum.Total, sum.Found, sum.Similar);
        }
    }

    private readonly record struct Sum(long Key, DateOnly LastDay, long Total, bool Found, long Similar);
}

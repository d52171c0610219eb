namespace Admin.Data.Insights;

/// <param name="Text">Null for the searches whose texts exceeded a limit.</param>
/// <param name="Similar">The number of these searches that have shown only similar products.</param>
public sealed record SearchSum(string? Text, long Searches, bool Found, long Similar = 0);

public static class SearchReport
{
    /// <summary>Returns the searches of some days, the most frequent first. A text with both outcomes appears twice.</summary>
    /// <param name="found">Null for both outcomes.</param>
    public static Task<List<SearchSum>> SumSearchesAsync(
        this AdminDbContext db,
        DayRange days,
        bool? found,
        int skip,
        int take,
        CancellationToken cancellationToken
    ) =>
        // Only the listed texts are read. With the texts in it, the temporary table would not fit into memory.
        db
            .Database.SqlQuery<SearchSum>(
                $"""
                SELECT
                    (SELECT text FROM searches WHERE day = sums.last_day AND text_key = sums.text_key LIMIT 1) AS Text,
                    sums.total AS Searches,
                    sums.found AS Found,
                    sums.only_similar AS Similar
                FROM (
                    SELECT text_key, found, MAX(day) AS last_day, CAST(SUM(searches) AS SIGNED) AS total,
                        CAST(SUM(similar) AS SIGNED) AS only_similar
                    FROM searches
                    WHERE day BETWEEN {days.From} AND {days.LastStored} AND found IN ({found ?? false}, {found ?? true}) AND searches > 0
                    GROUP BY text_key, found
                    ORDER BY total DESC, text_key, found
                    LIMIT {take} OFFSET {skip}
                ) AS sums
                ORDER BY sums.total DESC, sums.text_key, sums.found
                """
            )
            .ToListAsync(cancellationToken);
}

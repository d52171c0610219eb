using ProductPlatform.Search;

namespace ProductPlatform.Database.Searching;

/// <summary>Combines the matches of a search with a query that the database filters and sorts.</summary>
public static class MatchQueries
{
    private const int MaxIdsInQuery = 50_000;

    /// <summary>An ID in a query takes about as long as reading this many from an index.</summary>
    private const int CostOfListedId = 10;

    /// <summary>Returns a page of the matches among IDs that the database filters and sorts.</summary>
    public static async Task<List<int>> TakeAsync(
        this TitleMatches matches,
        IQueryable<int> sortedIds,
        int skip,
        int take,
        CancellationToken cancellationToken
    )
    {
        // The query can have very few results, so the first attempt is short. Start again with more IDs if they aren't enough.
        var needed = Math.Min((long)skip + take, matches.Count);
        var expected = matches.GetExpectedLimit(needed);
        for (
            var limit = Math.Min(expected, TitleMatches.MaxFew);
            !matches.IsListCheaper(limit);
            limit = limit < expected ? expected : limit * 16
        )
        {
            var ids = await sortedIds.Take(int.CreateSaturating(limit)).ToListAsync(cancellationToken);
            var found = ids.FindAll(matches.Contains);
            if (found.Count >= needed || ids.Count < limit)
                return [.. found.Skip(skip).Take(take)];
        }

        return await matches.Restrict(sortedIds).Skip(skip).Take(take).ToListAsync(cancellationToken);
    }

    /// <summary>Counts the matches among IDs that the database filters.</summary>
    public static async Task<int> CountAsync(this TitleMatches matches, IQueryable<int> ids, CancellationToken cancellationToken) =>
        matches.AreFew
            ? await matches.Restrict(ids).CountAsync(cancellationToken)
            : await ids.AsAsyncEnumerable().CountAsync(matches.Contains, cancellationToken);

    /// <summary>Returns twice as many IDs as evenly spread matches need.</summary>
    private static long GetExpectedLimit(this TitleMatches matches, long needed) =>
        2 * Math.Min(needed, matches.Count) * Math.Max(1, matches.IndexedCount / Math.Max(1, matches.Count));

    private static bool IsListCheaper(this TitleMatches matches, long idsToRead) =>
        matches.AreFew || (matches.Count <= MaxIdsInQuery && idsToRead > (long)matches.Count * CostOfListedId);

    private static IQueryable<int> Restrict(this TitleMatches matches, IQueryable<int> ids)
    {
        var listed = matches.Ascending().ToList();
        return ids.Where(id => listed.Contains(id));
    }
}

namespace Admin.Data.Users;

/// <summary>
/// Picks random users with equal probability, usually without reading the whole index. The method draws random numbers between the lowest
/// and the highest ID and keeps those that are user IDs. Numbers in gaps are discarded, so a user after a gap is not picked more often.
/// </summary>
public static class RandomUsers
{
    private const int SpareDraws = 7;

    /// <summary>Below this ratio of users to IDs, reading the whole index once is faster.</summary>
    private const double MinDensity = 1.0 / 16;

    /// <summary>Returns <paramref name="count"/> users, which can repeat. The result is empty only if there are no users.</summary>
    public static async Task<List<int>> PickAsync(AdminDbContext db, int count, CancellationToken cancellationToken)
    {
        var range = await db
            .Users.OrderBy(user => user.Id)
            .Select(user => new { Min = user.Id, Max = db.Users.Max(other => other.Id) })
            .FirstOrDefaultAsync(cancellationToken);
        if (range is null)
            return [];

        var draws = count + SpareDraws;
        var picked = await DrawAsync(db, range.Min, range.Max, draws, cancellationToken);
        var density = (double)picked.Count / draws;
        if (picked.Count < count && density >= MinDensity)
        {
            var more = (int)((count - picked.Count) / density * 1.5) + SpareDraws;
            picked.AddRange(await DrawAsync(db, range.Min, range.Max, more, cancellationToken));
        }

        return picked.Count < count ? await PickFromAllAsync(db, count, cancellationToken) : picked[..count];
    }

    private static async Task<List<int>> DrawAsync(AdminDbContext db, int min, int max, int draws, CancellationToken cancellationToken)
    {
        var drawn = Enumerable.Range(0, draws).Select(_ => (int)Random.Shared.NextInt64(min, max + 1L)).ToList();
        var found = await db.Users.Where(user => drawn.Contains(user.Id)).Select(user => user.Id).ToHashSetAsync(cancellationToken);
        return [.. drawn.Where(found.Contains)];
    }

    /// <summary>Picks from all users. This also works for IDs with wide gaps, but reads the whole index.</summary>
    private static async Task<List<int>> PickFromAllAsync(AdminDbContext db, int count, CancellationToken cancellationToken)
    {
        var users = await db
            .Database.SqlQuery<int>($"SELECT id AS Value FROM users ORDER BY RAND() LIMIT {count}")
            .ToArrayAsync(cancellationToken);
        return users.Length == 0 ? [] : [.. users, .. Random.Shared.GetItems(users, count - users.Length)];
    }
}

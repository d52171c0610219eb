using ProductPlatform.Database.Changes;
using ProductPlatform.Database.Transactions;

namespace Main.Data.Likes;

/// <summary>
/// A position in the likes and their removals, from which the changed totals are read. Likes don't increment the version of the products,
/// because all of them would wait for its rows.
/// </summary>
public sealed record LikeCursor
{
    /// <summary>How many of the newest IDs can belong to uncommitted likes when a cursor starts.</summary>
    private const int MaxUncommitted = 256;

    /// <summary>Likes aren't committed in the order of their IDs, so each ID is read again for this time.</summary>
    private static readonly TimeSpan MaxCommitTime = TimeSpan.FromSeconds(5);

    /// <summary>A removal has the time of its request, by the clock of another replica.</summary>
    private static readonly TimeSpan MaxRemovalDelay = TimeSpan.FromSeconds(30);

    private static readonly string CurrentStatement = $$"""
        SELECT NOT EXISTS (SELECT 1 FROM product_user FORCE INDEX (PRIMARY) WHERE id > {0})
            AND NOT EXISTS (SELECT 1 FROM removed_likes FORCE INDEX (ix_removed_likes_removed_at) WHERE removed_at >= {1})
            AND {{ChangeCounter.HasVersion("{2}")}}
        """;

    private LikeCursor() { }

    /// <summary>All likes up to this ID were read.</summary>
    private long Settled { get; init; }

    /// <summary>The highest ID at the time <see cref="PendingSince"/>, which is the next to be settled.</summary>
    private long Pending { get; init; }

    private DateTime PendingSince { get; init; }

    private DateTime ReadAt { get; init; }

    /// <summary>Call it before reading the totals of all products.</summary>
    /// <param name="previous">The cursor that the new one replaces. What it has settled isn't read again, unless a restore has removed it.</param>
    public static async Task<LikeCursor> StartAsync(
        MainDbContext db,
        LikeCursor? previous,
        DateTime now,
        CancellationToken cancellationToken
    )
    {
        var newest = await db.Likes.MaxAsync(like => (long?)like.Id, cancellationToken) ?? 0;
        if (previous is not null && previous.Pending <= newest && previous.Settled >= newest - MaxUncommitted)
            return previous with { ReadAt = now };

        return new LikeCursor
        {
            Settled = newest - MaxUncommitted,
            Pending = newest,
            PendingSince = now,
            ReadAt = now,
        };
    }

    /// <summary>Checks with one statement that <see cref="ReadAsync"/> would return nothing, and that the products have this version.</summary>
    public async Task<bool> IsCurrentAsync(MainDbContext db, long version, CancellationToken cancellationToken) =>
        await db.ReadRowsAsync(
            CurrentStatement,
            [Settled, ReadAt - MaxRemovalDelay, version],
            reader => reader.GetBoolean(0),
            cancellationToken
        )
            is [true];

    /// <summary>Returns the totals of the products whose likes can have changed, and the next position.</summary>
    public async Task<(List<(int Id, int Likes)> Totals, LikeCursor Next)> ReadAsync(
        MainDbContext db,
        DateTime now,
        CancellationToken cancellationToken
    )
    {
        var rows = await db.ReadRowsAsync(
            """
            SELECT product.id, product.likes, changed.newest
            FROM (
                SELECT product_id, MAX(id) AS newest FROM (
                    SELECT product_id, id FROM product_user FORCE INDEX (PRIMARY) WHERE id > {0}
                    UNION ALL
                    SELECT product_id, id FROM removed_likes FORCE INDEX (ix_removed_likes_removed_at) WHERE removed_at >= {1}
                ) AS recent GROUP BY product_id
            ) AS changed STRAIGHT_JOIN product FORCE INDEX (PRIMARY) ON product.id = changed.product_id
            """,
            [Settled, ReadAt - MaxRemovalDelay],
            reader => (Id: reader.GetInt32(0), Likes: reader.GetInt32(1), Newest: reader.GetInt64(2)),
            cancellationToken
        );
        var next = this with { ReadAt = now };
        if (now - PendingSince > MaxCommitTime)
            next = next with { Settled = Pending, Pending = rows.Select(row => row.Newest).Append(Pending).Max(), PendingSince = now };

        return (rows.ConvertAll(row => (row.Id, row.Likes)), next);
    }
}

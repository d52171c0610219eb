using ProductPlatform.Messaging.Contracts;

namespace Admin.Worker.Consistency;

/// <summary>Where the next round of the comparison continues.</summary>
/// <param name="Feed">The position in Admin's list of product changes.</param>
/// <param name="Main">Main's position after the last round.</param>
/// <param name="CompleteAt">When the next complete pass is due, in UTC.</param>
internal sealed record Progress(long Feed, MainPosition Main, LikeProgress Likes, DateTime CompleteAt)
{
    /// <summary>The start of the last round by Main's clock. A restore of Admin sets it back, so that all later changes are compared.</summary>
    public DateTime StartedAt { get; init; } = DateTime.UnixEpoch;
}

/// <summary>Likes aren't committed in the order of their IDs and times, so a position is passed only when it is old enough.</summary>
/// <param name="Settled">All likes and removals up to this position were compared.</param>
/// <param name="Next">The position that is settled next.</param>
internal sealed record LikeProgress(MainPosition Settled, MainPosition Next)
{
    /// <summary>How many of the newest IDs can belong to uncommitted likes.</summary>
    private const int MaxUncommitted = 1000;

    /// <summary>Longer than a transaction may be idle, and shorter than the default interval.</summary>
    private static readonly TimeSpan MaxCommitTime = TimeSpan.FromSeconds(50);

    /// <summary>Starts shortly before a complete pass.</summary>
    internal static LikeProgress Start(MainPosition now) =>
        new(now with { LikeId = Math.Max(0, now.LikeId - MaxUncommitted), Time = now.Time - MaxCommitTime }, now);

    /// <param name="start">The position before the likes were read. Its clock can have been set back.</param>
    internal LikeProgress Advance(MainPosition start) => (start.Time - Next.Time).Duration() >= MaxCommitTime ? new(Next, start) : this;
}

namespace Admin.Data.Consistency;

/// <summary>The result of a round that has succeeded.</summary>
/// <param name="Open">The differences that the next round compares again; null if they haven't changed.</param>
/// <param name="Lasting">The number of differences in the <paramref name="Report"/>.</param>
public sealed record RoundResult(string Progress, IReadOnlyList<Difference>? Open, int Lasting, string? Report);

/// <summary>
/// Gives each round of the comparison to one replica, and stores its result. The claim only saves work: two rounds at the same time
/// repair nothing twice.
/// </summary>
public sealed class ConsistencyStore(AdminDbContext db, TimeProvider time)
{
    /// <summary>How long a claim lasts without <see cref="RenewAsync"/>.</summary>
    public static readonly TimeSpan ClaimTime = TimeSpan.FromSeconds(30);

    private DateTime Now => time.GetUtcNow().UtcDateTime;

    /// <summary>Returns null until the first round starts.</summary>
    public Task<ConsistencyState?> ReadAsync(CancellationToken cancellationToken) =>
        db.Set<ConsistencyState>().AsNoTracking().SingleOrDefaultAsync(cancellationToken);

    public Task<List<Difference>> ReadDifferencesAsync(CancellationToken cancellationToken) =>
        db.Set<Difference>().AsNoTracking().ToListAsync(cancellationToken);

    /// <summary>Claims the next round if it is due. The caller has the claim if the result names its round.</summary>
    public async Task<ConsistencyState> ClaimAsync(Guid round, TimeSpan interval, CancellationToken cancellationToken)
    {
        // Read before taking the time, because the first statement of a process can take most of a claim.
        var state = await ReadAsync(cancellationToken);

        // A time beyond this comes from a wrong clock, or from a longer interval.
        var latest = Now + interval + 2 * ClaimTime;
        if (state?.DueAt > Now && state.DueAt <= latest)
            return state;

        await db.Database.ExecuteSqlAsync(
            $"""
            INSERT INTO consistency (id, round, due_at, differences, failures) VALUES (1, {round}, {Now + ClaimTime}, 0, 0)
            ON DUPLICATE KEY UPDATE
                round = IF(due_at BETWEEN {Now} AND {latest}, round, VALUES(round)),
                due_at = IF(round = VALUES(round), VALUES(due_at), due_at)
            """,
            cancellationToken
        );
        return await db.Set<ConsistencyState>().AsNoTracking().SingleAsync(cancellationToken);
    }

    public Task RenewAsync(Guid round, CancellationToken cancellationToken) =>
        db.Database.ExecuteSqlAsync(
            $"UPDATE consistency SET due_at = {Now + ClaimTime} WHERE id = 1 AND round = {round}",
            cancellationToken
        );

    /// <returns>False if the round has lost its claim. Nothing is saved then.</returns>
    public Task<bool> SaveAsync(Guid round, RoundResult result, TimeSpan pause, CancellationToken cancellationToken) =>
        result.Open is not { } open
            ? SaveStateAsync(round, result, pause, cancellationToken)
            : db.InTransactionAsync(
                async token =>
                {
                    if (!await SaveStateAsync(round, result, pause, token))
                        return false;

                    await db.Set<Difference>().ExecuteDeleteAsync(token);
                    await db.InsertAsync(open, token);
                    return true;
                },
                cancellationToken
            );

    /// <param name="reason">Health checks show it, so it must contain no secret.</param>
    public Task SaveFailureAsync(Guid round, string reason, TimeSpan pause, CancellationToken cancellationToken) =>
        db.Database.ExecuteSqlAsync(
            $"UPDATE consistency SET due_at = {Now + pause}, failures = failures + 1, failure = {reason} WHERE id = 1 AND round = {round}",
            cancellationToken
        );

    /// <summary>
    /// Makes the next round compare everything, and discards the result of a running one. Main's position stays, because it shows a restore.
    /// </summary>
    public Task RequestCompletePassAsync(CancellationToken cancellationToken) =>
        db.Database.ExecuteSqlAsync(
            $"UPDATE consistency SET round = NULL, progress = JSON_SET(progress, '$.CompleteAt', '2000-01-01T00:00:00Z') WHERE id = 1",
            cancellationToken
        );

    private async Task<bool> SaveStateAsync(Guid round, RoundResult result, TimeSpan pause, CancellationToken cancellationToken) =>
        await db.Database.ExecuteSqlAsync(
            $"""
            UPDATE consistency
            SET due_at = {Now + pause}, compared_at = {Now}, progress = {result.Progress}, differences = {result.Lasting},
                report = {result.Report}, failures = 0, failure = NULL
            WHERE id = 1 AND round = {round}
            """,
            cancellationToken
        ) == 1;
}

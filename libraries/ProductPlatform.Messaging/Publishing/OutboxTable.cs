namespace ProductPlatform.Messaging.Publishing;

/// <summary>Reads and updates the outbox for the relay. All statements use the database connection that holds the leader lock.</summary>
internal sealed class OutboxTable(DbContext db, TimeProvider time)
{
    private static readonly TimeSpan ResignTimeout = TimeSpan.FromSeconds(2);
    private readonly DatabaseLock _leaderLock = new(db, "outbox");

    /// <summary>A waiting relay holds it, so that the leader knows that another process writes events.</summary>
    private readonly DatabaseLock _standbyLock = new(db, "outbox-standby");
    private bool _isStandby;

    /// <summary>Opens the connection. After this time without a statement, the server closes it and another relay takes over.</summary>
    internal Task OpenAsync(TimeSpan maxIdle, CancellationToken cancellationToken) => _leaderLock.OpenAsync(maxIdle, cancellationToken);

    /// <summary>
    /// Tries to acquire the leader lock, or confirms that this connection still holds it. The lock ends with the connection, and all
    /// statements of the relay use this connection, so a relay that loses the database stops publishing. If a relay was paused or was
    /// publishing when its connection closed, the next leader can publish the same events again. The inbox detects these duplicates.
    /// </summary>
    internal async Task<bool> TryLeadAsync(CancellationToken cancellationToken)
    {
        // The server blocks the call for up to a second while another relay holds the lock.
        if (!await _leaderLock.AcquireAsync(TimeSpan.FromSeconds(1), cancellationToken))
        {
            _isStandby = _isStandby || await _standbyLock.AcquireAsync(TimeSpan.Zero, cancellationToken);
            return false;
        }

        if (_isStandby)
            await _standbyLock.ReleaseAsync(cancellationToken);
        _isStandby = false;
        return true;
    }

    /// <summary>Checks with one statement whether this relay still leads and has nothing to do, and whether another one waits.</summary>
    internal async Task<(bool IsIdle, bool HasStandby)> PollAsync(CancellationToken cancellationToken)
    {
        var answers = await _leaderLock.CheckAsync(
            [$"{_leaderLock.IsHeldOnPrimary} AND NOT EXISTS (SELECT 1 FROM outbox)", _standbyLock.IsUsed],
            cancellationToken
        );
        return (answers[0], answers[1]);
    }

    /// <inheritdoc cref="DatabaseLock.EnsurePrimaryAsync"/>
    internal Task EnsurePrimaryAsync(CancellationToken cancellationToken) => _leaderLock.EnsurePrimaryAsync(cancellationToken);

    /// <summary>Executes a statement, so that the server does not close the connection as idle.</summary>
    internal async Task PingAsync()
    {
        try
        {
            await db.Database.ExecuteSqlAsync($"DO 0", CancellationToken.None);
        }
        catch (Exception exception) when (DatabaseFailure.IsDatabaseError(exception))
        {
            // TryLeadAsync detects that the connection is lost.
        }
    }

    /// <summary>Releases the locks that this connection holds.</summary>
    internal async Task ResignAsync()
    {
        using var timeout = new CancellationTokenSource(ResignTimeout);
        try
        {
            await _leaderLock.ReleaseAsync(timeout.Token);
            if (_isStandby)
                await _standbyLock.ReleaseAsync(timeout.Token);
        }
        catch (Exception exception) when (DatabaseFailure.IsDatabaseError(exception) || exception is OperationCanceledException)
        {
            // The connection is broken. The pool discards it, and the server releases the lock.
        }
    }

    /// <summary>
    /// Reads the events that are due. It does not continue after the last ID: IDs are assigned before the commit, so a lower one can appear
    /// later.
    /// </summary>
    /// <param name="paused">The exchanges whose refused events are left out.</param>
    internal Task<List<OutboxMessage>> ReadDueAsync(int limit, IReadOnlyCollection<string> paused, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow().UtcDateTime;
        var messages = db.Set<OutboxMessage>().AsNoTracking();
        foreach (var exchange in paused)
            messages = messages.Where(message => message.Attempts == 0 || message.Exchange != exchange);

        return messages
            .Where(message => message.NextAttemptAt == null || message.NextAttemptAt <= now)
            .OrderBy(message => message.Id)
            .Take(limit)
            .ToListAsync(cancellationToken);
    }

    internal Task DeleteAsync(IReadOnlyCollection<long> confirmed) =>
        confirmed.Count == 0
            ? Task.CompletedTask
            : db.Set<OutboxMessage>().Where(message => confirmed.Contains(message.Id)).ExecuteDeleteAsync(CancellationToken.None);

    /// <summary>
    /// Stores a new reason for events that stay due. Their exchange and routing key don't change, so an earlier version can still publish them.
    /// </summary>
    internal Task MarkAsync(IEnumerable<OutboxMessage> messages, string error) =>
        CountFailureAsync(messages.Where(message => message.LastError != error), error, TimeSpan.Zero);

    /// <summary>Schedules the next attempt for returned or rejected events. The delay increases up to one minute.</summary>
    internal async Task PostponeAsync(IEnumerable<OutboxMessage> messages, string error)
    {
        foreach (var group in messages.GroupBy(message => message.Attempts + 1))
            await CountFailureAsync(group, error, Backoff.GetDelay(group.Key, TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(1)));
    }

    private async Task CountFailureAsync(IEnumerable<OutboxMessage> messages, string error, TimeSpan delay)
    {
        var ids = messages.Select(message => message.Id).ToList();
        if (ids.Count == 0)
            return;

        var next = time.GetUtcNow().UtcDateTime + delay;
        await db.Set<OutboxMessage>()
            .Where(row => ids.Contains(row.Id))
            .ExecuteUpdateAsync(
                row =>
                    row.SetProperty(m => m.Attempts, m => m.Attempts + 1)
                        .SetProperty(m => m.NextAttemptAt, next)
                        .SetProperty(m => m.LastError, error),
                CancellationToken.None
            );
    }
}

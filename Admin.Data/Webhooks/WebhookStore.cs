using ProductPlatform.Database.Searching;

namespace Admin.Data.Webhooks;

/// <summary>The events that an endpoint has yet to receive.</summary>
public sealed record WebhookBacklog(int Events, DateTime? Oldest);

/// <summary>What administrators and commands do with endpoints.</summary>
public sealed class WebhookStore(AdminDbContext db, TimeProvider time)
{
    private DateTime Now => time.GetUtcNow().UtcDateTime;

    /// <summary>Adds an endpoint that receives the changes from now on.</summary>
    /// <param name="complete">Runs in the transaction, and can set further values and add an audit entry.</param>
    public async Task<Webhook> AddAsync(
        string url,
        IEnumerable<string> events,
        Action<Webhook> complete,
        CancellationToken cancellationToken
    )
    {
        var end = await new ChangeFeed(db).FindEndAsync(cancellationToken);
        return await db.InTransactionAsync(
            async token =>
            {
                var webhook = new Webhook
                {
                    Url = url,
                    Events = string.Join(' ', events),
                    Bookmark = end,
                };
                db.Webhooks.Add(webhook);
                complete(webhook);
                await db.SaveChangesAsync(token);
                if (webhook.Wants(WebhookTypes.LikesChanged))
                    await new WebhookTotals(db, webhook.Id).StartAsync(Now, token);
                return webhook;
            },
            cancellationToken
        );
    }

    /// <summary>Changes an endpoint while it is locked, and saves everything that the change adds to the context.</summary>
    /// <returns>Null if it no longer exists.</returns>
    public Task<Webhook?> ChangeAsync(int id, Func<Webhook, Task> change, CancellationToken cancellationToken) =>
        db.InTransactionAsync<Webhook?>(
            async token =>
            {
                if (await db.Webhooks.FromSql($"SELECT * FROM webhooks WHERE id = {id} FOR UPDATE").ToListAsync(token) is not [var webhook])
                    return null;

                await change(webhook);
                await db.SaveChangesAsync(token);
                return webhook;
            },
            cancellationToken
        );

    /// <summary>Tells every endpoint to read all products again.</summary>
    public Task ResetAllAsync(CancellationToken cancellationToken) =>
        db.Webhooks.ExecuteUpdateAsync(set => set.SetProperty(row => row.ResetAt, Now), cancellationToken);

    /// <summary>Changes the types of an endpoint that <see cref="ChangeAsync"/> has locked. If events are dropped, it gets a reset.</summary>
    public async Task ChooseEventsAsync(Webhook webhook, IReadOnlyList<string> events, CancellationToken cancellationToken)
    {
        if (await CountDroppedAsync(webhook, events, cancellationToken) > 0)
            webhook.ResetAt ??= Now;
        if (events.Contains(WebhookTypes.LikesChanged) && !webhook.Wants(WebhookTypes.LikesChanged))
            await new WebhookTotals(db, webhook.Id).StartAsync(Now, cancellationToken);

        webhook.Events = string.Join(' ', events);
    }

    /// <summary>Counts the waiting events that an endpoint would lose if it had only these types.</summary>
    public Task<int> CountDroppedAsync(Webhook webhook, IReadOnlyList<string> events, CancellationToken cancellationToken) =>
        ListWaitingTimes(webhook, type => webhook.Wants(type) && !events.Contains(type)).CountAsync(cancellationToken);

    public async Task<WebhookBacklog> ReadBacklogAsync(Webhook webhook, CancellationToken cancellationToken)
    {
        var times = ListWaitingTimes(webhook, webhook.Wants);
        var count = await times.CountAsync(cancellationToken) + (webhook.ResetAt is null ? 0 : 1);
        return new WebhookBacklog(count, await times.MinAsync(cancellationToken) ?? webhook.ResetAt);
    }

    /// <summary>Returns the kept attempts and the waiting requests of an endpoint, the newest first.</summary>
    public Task<List<WebhookAttempt>> ListAttemptsAsync(int id, CancellationToken cancellationToken) =>
        db.WebhookAttempts.AsNoTracking().Where(row => row.WebhookId == id).OrderByDescending(row => row.Id).ToListAsync(cancellationToken);

    /// <summary>Returns the last attempt that has failed; null if there is none.</summary>
    public Task<WebhookAttempt?> FindLastFailureAsync(Webhook webhook, CancellationToken cancellationToken) =>
        db
            .WebhookAttempts.AsNoTracking()
            .Where(row => row.WebhookId == webhook.Id && (row.Fault != null || (row.Status >= 300 && !row.IsAcceptedRedirect)))
            .OrderByDescending(row => row.Id)
            .FirstOrDefaultAsync(cancellationToken);

    public Task<List<Webhook>> ListUnreportedPausesAsync(CancellationToken cancellationToken) =>
        db.Webhooks.AsNoTracking().Where(row => row.IsPauseMailDue && row.IsPaused && !row.IsHeld).ToListAsync(cancellationToken);

    /// <summary>Claims the mail about a pause with false, and gives it back with true.</summary>
    /// <returns>False if another process has done that first.</returns>
    public Task<bool> SetPauseMailDueAsync(Webhook webhook, bool isDue) =>
        db.InTransactionAsync(
            async token =>
                await db
                    .Webhooks.Where(row => row.Id == webhook.Id && row.IsPaused && row.IsPauseMailDue != isDue)
                    .ExecuteUpdateAsync(set => set.SetProperty(row => row.IsPauseMailDue, isDue), token) == 1,
            CancellationToken.None
        );

    private IQueryable<DateTime?> ListWaitingTimes(Webhook webhook, Func<string, bool> hasType)
    {
        var kinds = WebhookTypes.ByKind.Where(type => hasType(type.Value)).Select(type => type.Key).ToList();
        var times = new ChangeFeed(db)
            .After(webhook.Bookmark)
            .Where(entry => kinds.Contains(entry.Kind))
            .Select(entry => (DateTime?)entry.ChangedAt);
        return hasType(WebhookTypes.LikesChanged)
            ? times.Concat(new WebhookTotals(db, webhook.Id).Waiting.Select(total => total.WaitingSince))
            : times;
    }
}

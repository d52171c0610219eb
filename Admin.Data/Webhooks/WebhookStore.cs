namespace Admin.Data.Webhooks;

/// <summary>The events that an endpoint has yet to receive.</summary>
public sealed record WebhookBacklog(int Events, DateTime? Oldest);

/// <summary>What administrators and commands do with endpoints.</summary>
public sealed class WebhookStore(AdminDbContext db, TimeProvider time)
{
    private DateTime Now => time.GetUtcNow().UtcDateTime;

    /// <summary>Adds an endpoint that receives the changes from now on.</summary>
    /// <param name="addAuditEntry">Runs in the transaction.</param>
    public async Task<Webhook> AddAsync(
        string url,
        IEnumerable<string> events,
        Action<Webhook> addAuditEntry,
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
                addAuditEntry(webhook);
                await db.SaveChangesAsync(token);
                if (webhook.Wants(WebhookTypes.LikesChanged))
                    await new WebhookTotals(db, webhook.Id).CompareAllAsync(Now, announces: false, token);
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

    public async Task<WebhookBacklog> ReadBacklogAsync(Webhook webhook, CancellationToken cancellationToken)
    {
        var kinds = WebhookTypes.ByKind.Where(type => webhook.Wants(type.Value)).Select(type => type.Key).ToList();
        var times = new ChangeFeed(db)
            .After(webhook.Bookmark)
            .Where(entry => kinds.Contains(entry.Kind))
            .Select(entry => (DateTime?)entry.ChangedAt);
        if (webhook.Wants(WebhookTypes.LikesChanged))
            times = times.Concat(new WebhookTotals(db, webhook.Id).Waiting.Select(total => total.WaitingSince));

        var count = await times.CountAsync(cancellationToken) + (webhook.ResetAt is null ? 0 : 1);
        return new WebhookBacklog(count, await times.MinAsync(cancellationToken) ?? webhook.ResetAt);
    }
}

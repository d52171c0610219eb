using Admin.Data.Sending;
using Admin.Data.Webhooks;

namespace Admin.Application.Webhooks;

/// <param name="Dropped">The number of waiting events whose types are no longer wanted.</param>
public sealed record WebhookChange(bool IsSaved, int Dropped, InputErrors Errors);

/// <summary>The answer to a request to send one event.</summary>
public enum EventRequest
{
    Accepted,
    NoProduct,
    UnknownEvent,
    TooManyWaiting,
}

/// <summary>Adds and controls endpoints. Admin.Worker sends what these operations ask for.</summary>
public sealed class WebhookOperations(AdminDbContext db, WebhookStore store, AuditLog audit, TimeProvider time)
{
    private DateTime Now => time.GetUtcNow().UtcDateTime;

    public async Task<OperationResult<Webhook>> AddAsync(Actor actor, WebhookSettings settings, CancellationToken cancellationToken)
    {
        Authorize(actor);
        var errors = new InputErrors();
        settings = settings.Check(errors);
        if (!errors.IsEmpty)
            return errors;

        var addresses = await db.Webhooks.Select(webhook => webhook.Url).ToListAsync(cancellationToken);
        if (addresses.Contains(settings.Url))
            errors.Add("url", T("Another webhook has this address."));
        if (addresses.Count >= Webhook.MaxCount)
            errors.Add("", T("A shop can have up to {0} webhooks.", Webhook.MaxCount));
        return errors.IsEmpty ? await store.AddAsync(settings.Url, settings.Events, Complete, cancellationToken) : errors;

        void Complete(Webhook webhook)
        {
            webhook.AcceptsRedirects = settings.AcceptsRedirects;
            Record(actor, AuditPhrase.WebhookAdded, webhook);
        }
    }

    /// <param name="patch">Gets the locked endpoint, and returns the wanted values.</param>
    /// <param name="confirm">Runs if the values are valid, and cancels with false.</param>
    /// <param name="mayDropEvents">Whether to save even if waiting events are dropped.</param>
    /// <returns>Null if the endpoint doesn't exist.</returns>
    public Task<WebhookChange?> ChangeAsync(
        Actor actor,
        int id,
        Func<Webhook, WebhookSettings> patch,
        Func<bool> confirm,
        bool mayDropEvents,
        CancellationToken cancellationToken
    ) =>
        WithLockAsync<WebhookChange?>(
            actor,
            id,
            async webhook =>
            {
                var errors = new InputErrors();
                var settings = patch(webhook).Check(errors);
                if (!errors.IsEmpty || !confirm())
                    return new WebhookChange(IsSaved: false, Dropped: 0, errors);

                var dropped = await store.CountDroppedAsync(webhook, settings.Events, cancellationToken);
                if (dropped > 0 && !mayDropEvents)
                    return new WebhookChange(IsSaved: false, dropped, errors);

                webhook.Url = settings.Url;
                webhook.AcceptsRedirects = settings.AcceptsRedirects;
                await store.ChooseEventsAsync(webhook, settings.Events, cancellationToken);
                webhook.ForgetFailures();
                Record(actor, AuditPhrase.WebhookChanged, webhook);
                if (dropped > 0)
                    Record(actor, AuditPhrase.WebhookDropped, webhook, dropped);
                return new WebhookChange(IsSaved: true, dropped, errors);
            },
            cancellationToken
        );

    /// <summary>Skips the event for which the later ones wait.</summary>
    /// <param name="messageId">The event that the actor has seen. An outdated page must not skip a later one.</param>
    /// <returns>False if this event no longer holds up the others.</returns>
    public Task<bool> SkipAsync(Actor actor, int id, string? messageId, CancellationToken cancellationToken) =>
        WithLockAsync(
            actor,
            id,
            async webhook =>
            {
                if (
                    webhook.FindBlocking(await store.ListAttemptsAsync(id, cancellationToken)) is not { } failed
                    || failed.MessageId != messageId
                )
                {
                    return false;
                }

                webhook.SkipFailed();
                Record(actor, AuditPhrase.WebhookSkipped, webhook, failed.GetName());
                return true;
            },
            cancellationToken
        );

    /// <param name="isPaused">False also ends the wait for the next attempt.</param>
    public Task SetPausedAsync(Actor actor, int id, bool isPaused, CancellationToken cancellationToken) =>
        WithLockAsync(
            actor,
            id,
            webhook =>
            {
                webhook.IsPaused = isPaused;
                webhook.ForgetFailures();
                Record(actor, isPaused ? AuditPhrase.WebhookPaused : AuditPhrase.WebhookResumed, webhook);
                return Task.FromResult(true);
            },
            cancellationToken
        );

    /// <param name="seenOverlap">
    /// The ticks of <see cref="Webhook.PreviousSecretUntil"/> that the actor has seen. An outdated page must not end the secret that the
    /// receiver still has.
    /// </param>
    /// <returns>The endpoint with its new secret; null if nothing was changed.</returns>
    public Task<Webhook?> ReplaceSecretAsync(Actor actor, int id, long? seenOverlap, CancellationToken cancellationToken) =>
        WithLockAsync(
            actor,
            id,
            webhook =>
            {
                if (seenOverlap != webhook.PreviousSecretUntil?.Ticks)
                    return Task.FromResult<Webhook?>(null);

                webhook.ReplaceSecret(Now);
                Record(actor, AuditPhrase.WebhookSecretReplaced, webhook);
                return Task.FromResult<Webhook?>(webhook);
            },
            cancellationToken
        );

    public Task DeleteAsync(Actor actor, int id, CancellationToken cancellationToken) =>
        WithLockAsync(
            actor,
            id,
            webhook =>
            {
                db.Webhooks.Remove(webhook);
                Record(actor, AuditPhrase.WebhookDeleted, webhook);
                return Task.FromResult(true);
            },
            cancellationToken
        );

    public Task<EventRequest> SendTestAsync(Actor actor, int id, CancellationToken cancellationToken) =>
        RequestAsync(actor, id, (webhook, _) => WebhookAttempt.Create(webhook, WebhookTypes.Test, "test", Now), cancellationToken);

    /// <summary>Sends the newest product, from which tools such as Zapier learn the fields. It prefers one that is in the shop.</summary>
    public async Task<EventRequest> SendProductAsync(Actor actor, int id, CancellationToken cancellationToken)
    {
        Authorize(actor);
        var productId = await db
            .Products.Where(product => product.HiddenAt == null)
            .MaxAsync(product => (int?)product.Id, cancellationToken)
            ?? await db.Products.MaxAsync(product => (int?)product.Id, cancellationToken);
        if (productId is null)
            return EventRequest.NoProduct;

        var type = WebhookTypes.ByKind[RevisionKind.Updated];
        return await RequestAsync(
            actor,
            id,
            (webhook, _) => WebhookAttempt.Create(webhook, type, "test", Now, productId),
            cancellationToken
        );
    }

    public Task<EventRequest> SendAgainAsync(Actor actor, int id, string? messageId, CancellationToken cancellationToken) =>
        RequestAsync(actor, id, (_, attempts) => attempts.Find(attempt => attempt.MessageId == messageId), cancellationToken);

    /// <summary>Lets a restored shop send webhooks and weekly mails again.</summary>
    public Task AllowSendingAsync(Actor actor, CancellationToken cancellationToken)
    {
        Authorize(actor);
        return db.InTransactionAsync(
            async token =>
            {
                await SendingHold.EndAsync(db, time, token);
                audit.Add(actor, AuditKind.SettingsChanged, AuditPhrase.Shop, AuditPhrase.SendingAllowed);
                return await db.SaveChangesAsync(token);
            },
            cancellationToken
        );
    }

    /// <summary>A receiver gets all products, so the actor must be allowed to see them.</summary>
    private static void Authorize(Actor actor)
    {
        actor.Require(Permissions.ChangeWebhooks);
        actor.Require(Permissions.ViewProducts);
    }

    private async Task<EventRequest> RequestAsync(
        Actor actor,
        int id,
        Func<Webhook, List<WebhookAttempt>, WebhookAttempt?> choose,
        CancellationToken cancellationToken
    ) =>
        await WithLockAsync<EventRequest?>(
            actor,
            id,
            async webhook =>
            {
                var attempts = await store.ListAttemptsAsync(id, cancellationToken);
                if (choose(webhook, attempts) is not { } request)
                    return EventRequest.UnknownEvent;
                if (attempts.Count(attempt => attempt.SentAt is null) >= WebhookAttempt.MaxKept)
                    return EventRequest.TooManyWaiting;

                db.WebhookAttempts.Add(request.Repeat());
                return EventRequest.Accepted;
            },
            cancellationToken
        ) ?? EventRequest.UnknownEvent;

    /// <summary>Authorizes, locks the endpoint, and saves the change. Returns the default value if the endpoint doesn't exist.</summary>
    private async Task<TResult?> WithLockAsync<TResult>(
        Actor actor,
        int id,
        Func<Webhook, Task<TResult>> change,
        CancellationToken cancellationToken
    )
    {
        Authorize(actor);
        TResult? result = default;
        var webhook = await store.ChangeAsync(id, async locked => result = await change(locked), cancellationToken);
        return webhook is null ? default : result;
    }

    private void Record(Actor actor, AuditPhrase phrase, Webhook webhook, params AuditText[] more) =>
        audit.Add(actor, AuditKind.SettingsChanged, AuditPhrase.Shop, phrase.With([webhook.Host, .. more]));
}

public static class WebhookExtensions
{
    public static void AddWebhookOperations(this IHostApplicationBuilder builder)
    {
        builder.Services.AddScoped<WebhookOperations>();
        builder.Services.AddHostedService<PauseNotifier>();
    }
}

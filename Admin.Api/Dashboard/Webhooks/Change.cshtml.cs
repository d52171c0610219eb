using Admin.Application.Webhooks;
using Admin.Data.Webhooks;
using Microsoft.AspNetCore.Mvc.Filters;

namespace Admin.Api.Dashboard.Webhooks;

/// <summary>Shows and controls one endpoint. Admin.Worker sends what this page asks for.</summary>
[Authorize(Policy = Permissions.ChangeWebhooks)]
[Authorize(Policy = Permissions.ViewProducts)]
internal sealed class ChangeModel(AdminDbContext db, WebhookStore store, AuditLog audit) : PageModel
{
    [FromRoute]
    public int Id { get; set; }

    internal Webhook Webhook { get; private set; } = null!;
    internal WebhookBacklog Backlog { get; private set; } = null!;
    internal List<WebhookAttempt> Attempts { get; private set; } = [];
    internal WebhookForm Form { get; private set; } = null!;
    internal bool ShowsSecret { get; private set; }

    /// <summary>The number of waiting events that the form would drop.</summary>
    internal int Dropped { get; private set; }

    /// <summary>The last attempt of the event for which the later ones wait.</summary>
    internal WebhookAttempt? Blocking =>
        Webhook is { Failures: > 0, IsHeld: false }
            ? Attempts.Find(attempt => attempt.SentAt is not null && attempt.MessageId == Webhook.FailedId)
            : null;

    public override async Task OnPageHandlerExecutionAsync(PageHandlerExecutingContext context, PageHandlerExecutionDelegate next)
    {
        var cancellationToken = HttpContext.RequestAborted;
        if (await db.Webhooks.AsNoTracking().SingleOrDefaultAsync(row => row.Id == Id, cancellationToken) is not { } webhook)
        {
            context.Result = NotFound();
            return;
        }

        Webhook = webhook;
        Form = new WebhookForm
        {
            Url = webhook.Url,
            Events = [.. WebhookTypes.Optional.Where(webhook.Wants)],
            Redirects = webhook.AcceptsRedirects,
        };
        Backlog = await store.ReadBacklogAsync(webhook, cancellationToken);
        Attempts = await db
            .WebhookAttempts.AsNoTracking()
            .Where(row => row.WebhookId == Id)
            .OrderByDescending(row => row.Id)
            .ToListAsync(cancellationToken);
        await next();
    }

    public void OnGet()
    {
        ShowsSecret = NewSecret.IsRepeated(this, Webhook);
        FormMerge.Show(ViewData, WebhookForm.ListSaved(Webhook));
    }

    public async Task<IActionResult> OnPostAsync([FromForm(Name = "")] WebhookForm form, CancellationToken cancellationToken)
    {
        Form = form;
        var isSaved = false;
        if (
            await store.ChangeAsync(Id, async webhook => isSaved = await TryApplyAsync(webhook, cancellationToken), cancellationToken)
            is null
        )
        {
            return NotFound();
        }
        if (!isSaved)
            return Page();

        TempData.Add(Flash.Done(T("The webhook was changed.")));
        return RedirectToPage();
    }

    /// <param name="message">The event that the page has shown. An outdated page must not skip a later one.</param>
    public async Task<IActionResult> OnPostSkipAsync(string? message)
    {
        var flash = Flash.Warn(T("This event no longer holds up the others. Nothing was skipped."));
        await ChangeAsync(phrase: null, webhook =>
        {
            if (Blocking is not { } failed || failed.MessageId != message || webhook.FailedId != message)
                return;

            webhook.SkipFailed();
            audit.AddWebhook(HttpContext, AuditPhrase.WebhookSkipped, webhook, failed.GetName());
            flash = Flash.Done(T("The event is skipped. The next ones follow in a few seconds."));
        });
        TempData.Add(flash);
        return RedirectToPage();
    }

    /// <param name="paused">False also ends the wait for the next attempt.</param>
    public async Task<IActionResult> OnPostStateAsync(bool paused)
    {
        await ChangeAsync(paused ? AuditPhrase.WebhookPaused : AuditPhrase.WebhookResumed, webhook =>
        {
            webhook.IsPaused = paused;
            webhook.ForgetFailures();
        });
        return RedirectToPage();
    }

    /// <param name="seen">The end of the last overlap. An outdated page must not end the secret that the receiver still has.</param>
    public async Task<IActionResult> OnPostSecretAsync(long? seen)
    {
        if (seen != Webhook.PreviousSecretUntil?.Ticks)
        {
            TempData.Add(Flash.Warn(T("The secret was replaced after you opened this page. Nothing was changed.")));
            return RedirectToPage();
        }

        if (await ChangeAsync(AuditPhrase.WebhookSecretReplaced, webhook => webhook.ReplaceSecret(HttpContext.UtcNow())) is not { } changed)
            return NotFound();

        Webhook = changed;
        ShowsSecret = true;
        NewSecret.ShowToRepetitions(this, changed);
        return Page();
    }

    public async Task<IActionResult> OnPostDeleteAsync()
    {
        await ChangeAsync(AuditPhrase.WebhookDeleted, webhook => db.Webhooks.Remove(webhook));
        TempData.Add(Flash.Done(T("The webhook was deleted.")));
        return RedirectToPage("/Webhooks/Index");
    }

    public Task<IActionResult> OnPostTestAsync() =>
        RequestAsync(WebhookAttempt.Create(Webhook, WebhookTypes.Test, "test", HttpContext.UtcNow()));

    /// <summary>Sends the newest product, from which tools such as Zapier learn the fields. It prefers one that is in the shop.</summary>
    public async Task<IActionResult> OnPostProductAsync(CancellationToken cancellationToken)
    {
        var id = await db.Products.Where(product => product.HiddenAt == null).MaxAsync(product => (int?)product.Id, cancellationToken)
            ?? await db.Products.MaxAsync(product => (int?)product.Id, cancellationToken);
        if (id is not null)
        {
            return await RequestAsync(
                WebhookAttempt.Create(Webhook, WebhookTypes.ByKind[RevisionKind.Updated], "test", HttpContext.UtcNow(), id)
            );
        }

        TempData.Add(Flash.Warn(T("Add a product first.")));
        return RedirectToPage();
    }

    public Task<IActionResult> OnPostRepeatAsync(string? message) => RequestAsync(Attempts.Find(attempt => attempt.MessageId == message));

    /// <summary>Applies the form to the locked endpoint, unless it has an error or needs a confirmation.</summary>
    private async Task<bool> TryApplyAsync(Webhook webhook, CancellationToken cancellationToken)
    {
        var merge = FormMerge.From(this, WebhookForm.ListSaved(webhook));
        Form.Merge(merge, webhook);
        if (!Form.Check(ModelState) || merge.ReportConflicts())
            return false;

        Dropped = await store.CountDroppedAsync(webhook, Form.Events, cancellationToken);
        if (Dropped > 0 && !Form.Drop)
            return false;

        webhook.Url = Form.Url!;
        webhook.AcceptsRedirects = Form.Redirects == true;
        await store.ChooseEventsAsync(webhook, Form.Events, cancellationToken);
        webhook.ForgetFailures();
        audit.AddWebhook(HttpContext, AuditPhrase.WebhookChanged, webhook);
        if (Dropped > 0)
            audit.AddWebhook(HttpContext, AuditPhrase.WebhookDropped, webhook, Dropped);
        return true;
    }

    private async Task<IActionResult> RequestAsync(WebhookAttempt? request)
    {
        if (request is null)
            TempData.Add(Flash.Warn(T("This event is no longer in the list.")));
        else if (Attempts.Count(attempt => attempt.SentAt is null) >= WebhookAttempt.MaxKept)
            TempData.Add(Flash.Warn(T("Too many events are waiting to be sent. Try again later.")));
        else
            await ChangeAsync(phrase: null, _ => db.WebhookAttempts.Add(request.Repeat()));
        return RedirectToPage();
    }

    private Task<Webhook?> ChangeAsync(AuditPhrase? phrase, Action<Webhook> change) =>
        store.ChangeAsync(
            Id,
            webhook =>
            {
                change(webhook);
                if (phrase is not null)
                    audit.AddWebhook(HttpContext, phrase, webhook);
                return Task.CompletedTask;
            },
            HttpContext.RequestAborted
        );
}

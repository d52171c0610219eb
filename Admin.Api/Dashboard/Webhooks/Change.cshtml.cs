using Admin.Data.Webhooks;
using Microsoft.AspNetCore.Mvc.Filters;

namespace Admin.Api.Dashboard.Webhooks;

/// <summary>Shows and controls one endpoint. Admin.Worker sends what this page asks for.</summary>
[Authorize(Policy = Permissions.ChangeShop)]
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

    public override async Task OnPageHandlerExecutionAsync(PageHandlerExecutingContext context, PageHandlerExecutionDelegate next)
    {
        var cancellationToken = HttpContext.RequestAborted;
        if (await db.Webhooks.AsNoTracking().SingleOrDefaultAsync(row => row.Id == Id, cancellationToken) is not { } webhook)
        {
            context.Result = NotFound();
            return;
        }

        Webhook = webhook;
        Form = new WebhookForm { Url = webhook.Url, Events = [.. WebhookTypes.Optional.Where(webhook.Wants)] };
        Backlog = await store.ReadBacklogAsync(webhook, cancellationToken);
        Attempts = await db
            .WebhookAttempts.AsNoTracking()
            .Where(row => row.WebhookId == Id)
            .OrderByDescending(row => row.Id)
            .ToListAsync(cancellationToken);
        await next();
    }

    public void OnGet() => ShowsSecret = NewSecret.IsRepeated(this, Webhook);

    public async Task<IActionResult> OnPostAsync([FromForm(Name = "")] WebhookForm form)
    {
        Form = form;
        if (!form.Check(ModelState))
            return Page();

        await ChangeAsync(
            AuditPhrase.WebhookChanged,
            webhook =>
            {
                webhook.Url = form.Url!;
                webhook.Events = string.Join(' ', form.Events);
                webhook.ForgetFailures();
            }
        );
        TempData.Add(Flash.Done(T("The webhook was changed.")));
        return RedirectToPage();
    }

    /// <param name="paused">False also ends the wait for the next attempt.</param>
    public async Task<IActionResult> OnPostStateAsync(bool paused)
    {
        await ChangeAsync(
            paused ? AuditPhrase.WebhookPaused : AuditPhrase.WebhookResumed,
            webhook =>
            {
                webhook.IsPaused = paused;
                webhook.ForgetFailures();
            }
        );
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

    public Task<IActionResult> OnPostRepeatAsync(string? message) => RequestAsync(Attempts.Find(attempt => attempt.MessageId == message));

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

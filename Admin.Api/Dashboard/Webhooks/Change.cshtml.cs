using Admin.Application.Webhooks;
using Admin.Data.Webhooks;
using Microsoft.AspNetCore.Mvc.Filters;

namespace Admin.Api.Dashboard.Webhooks;

/// <summary>Shows and controls one endpoint. Admin.Worker sends what this page asks for.</summary>
[Authorize(Policy = Permissions.ChangeWebhooks)]
[Authorize(Policy = Permissions.ViewProducts)]
internal sealed class ChangeModel(AdminDbContext db, WebhookStore store, WebhookOperations webhooks) : PageModel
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
    internal WebhookAttempt? Blocking => Webhook.FindBlocking(Attempts);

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
        Attempts = await store.ListAttemptsAsync(Id, cancellationToken);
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
        FormMerge merge = null!;
        if (await webhooks.ChangeAsync(this.Actor, Id, Merge, Confirm, form.Drop, cancellationToken) is not { } change)
            return NotFound();

        Dropped = change.Dropped;
        if (!ModelState.Accept(change.Errors) || !change.IsSaved)
            return Page();

        TempData.Add(Flash.Done(T("The webhook was changed.")));
        return RedirectToPage();

        WebhookSettings Merge(Webhook stored)
        {
            merge = FormMerge.From(this, WebhookForm.ListSaved(stored));
            form.Merge(merge, stored);
            return form.ToSettings();
        }

        bool Confirm() => ModelState.IsValid && !merge.ReportConflicts();
    }

    public async Task<IActionResult> OnPostSkipAsync(string? message, CancellationToken cancellationToken)
    {
        TempData.Add(
            await webhooks.SkipAsync(this.Actor, Id, message, cancellationToken)
                ? Flash.Done(T("The event is skipped. The next ones follow in a few seconds."))
                : Flash.Warn(T("This event no longer holds up the others. Nothing was skipped."))
        );
        return RedirectToPage();
    }

    public async Task<IActionResult> OnPostStateAsync(bool paused, CancellationToken cancellationToken)
    {
        await webhooks.SetPausedAsync(this.Actor, Id, paused, cancellationToken);
        return RedirectToPage();
    }

    public async Task<IActionResult> OnPostSecretAsync(long? seen, CancellationToken cancellationToken)
    {
        if (await webhooks.ReplaceSecretAsync(this.Actor, Id, seen, cancellationToken) is not { } changed)
        {
            TempData.Add(Flash.Warn(T("The secret was replaced after you opened this page. Nothing was changed.")));
            return RedirectToPage();
        }

        Webhook = changed;
        ShowsSecret = true;
        NewSecret.ShowToRepetitions(this, changed);
        return Page();
    }

    public async Task<IActionResult> OnPostDeleteAsync(CancellationToken cancellationToken)
    {
        await webhooks.DeleteAsync(this.Actor, Id, cancellationToken);
        TempData.Add(Flash.Done(T("The webhook was deleted.")));
        return RedirectToPage("/Webhooks/Index");
    }

    public async Task<IActionResult> OnPostTestAsync(CancellationToken cancellationToken) =>
        Show(await webhooks.SendTestAsync(this.Actor, Id, cancellationToken));

    public async Task<IActionResult> OnPostProductAsync(CancellationToken cancellationToken) =>
        Show(await webhooks.SendProductAsync(this.Actor, Id, cancellationToken));

    public async Task<IActionResult> OnPostRepeatAsync(string? message, CancellationToken cancellationToken) =>
        Show(await webhooks.SendAgainAsync(this.Actor, Id, message, cancellationToken));

    private RedirectToPageResult Show(EventRequest request)
    {
        var warning = request switch
        {
            EventRequest.NoProduct => T("Add a product first."),
            EventRequest.UnknownEvent => T("This event is no longer in the list."),
            EventRequest.TooManyWaiting => T("Too many events are waiting to be sent. Try again later."),
            _ => null,
        };
        if (warning is not null)
            TempData.Add(Flash.Warn(warning));
        return RedirectToPage();
    }
}

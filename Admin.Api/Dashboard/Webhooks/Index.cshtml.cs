using Admin.Application.Webhooks;
using Admin.Data.Webhooks;

namespace Admin.Api.Dashboard.Webhooks;

[Authorize(Policy = Permissions.ChangeWebhooks)]
[Authorize(Policy = Permissions.ViewProducts)]
internal sealed class IndexModel(AdminDbContext db, WebhookStore store, WebhookOperations webhooks) : PageModel
{
    internal List<(Webhook Webhook, WebhookBacklog Backlog)> Rows { get; } = [];

    public async Task OnGetAsync(CancellationToken cancellationToken)
    {
        foreach (var webhook in await db.Webhooks.AsNoTracking().OrderBy(row => row.Id).ToListAsync(cancellationToken))
            Rows.Add((webhook, await store.ReadBacklogAsync(webhook, cancellationToken)));
    }

    public async Task<IActionResult> OnPostAllowAsync(CancellationToken cancellationToken)
    {
        await webhooks.AllowSendingAsync(this.Actor, cancellationToken);
        TempData.Add(Flash.Done(T("Webhooks and weekly mails are on again.")));
        return LocalRedirect(Request.FormPage() ?? Addresses.Root);
    }
}

using Admin.Data.Webhooks;

namespace Admin.Api.Dashboard.Webhooks;

[Authorize(Policy = Permissions.ChangeWebhooks)]
[Authorize(Policy = Permissions.ViewProducts)]
internal sealed class AddModel(AdminDbContext db, WebhookStore store, AuditLog audit) : PageModel
{
    internal WebhookForm Form { get; private set; } = new() { Events = [.. WebhookTypes.Optional] };

    internal Webhook? Added { get; private set; }

    public async Task OnPostAsync([FromForm(Name = "")] WebhookForm form, CancellationToken cancellationToken)
    {
        Form = form;
        if (!form.Check(ModelState))
            return;

        var addresses = await db.Webhooks.Select(webhook => webhook.Url).ToListAsync(cancellationToken);
        if (addresses.Contains(form.Url!))
            ModelState.AddModelError("url", T("Another webhook has this address."));
        if (addresses.Count >= Webhook.MaxCount)
            ModelState.AddModelError("", T("A shop can have up to {0} webhooks.", Webhook.MaxCount));
        if (!ModelState.IsValid)
            return;

        Added = await store.AddAsync(form.Url!, form.Events, Complete, cancellationToken);
        NewSecret.ShowToRepetitions(this, Added);
    }

    private void Complete(Webhook webhook)
    {
        webhook.AcceptsRedirects = Form.Redirects == true;
        audit.AddWebhook(HttpContext, AuditPhrase.WebhookAdded, webhook);
    }
}

using Admin.Application.Webhooks;
using Admin.Data.Webhooks;

namespace Admin.Api.Dashboard.Webhooks;

[Authorize(Policy = Permissions.ChangeWebhooks)]
[Authorize(Policy = Permissions.ViewProducts)]
internal sealed class AddModel(WebhookOperations webhooks) : PageModel
{
    internal WebhookForm Form { get; private set; } = new() { Events = [.. WebhookTypes.Optional] };

    internal Webhook? Added { get; private set; }

    public async Task OnPostAsync([FromForm(Name = "")] WebhookForm form, CancellationToken cancellationToken)
    {
        Form = form;
        if (!ModelState.IsValid)
            return;

        Added = ModelState.Accept(await webhooks.AddAsync(this.Actor, form.ToSettings(), cancellationToken));
        if (Added is not null)
            NewSecret.ShowToRepetitions(this, Added);
    }
}

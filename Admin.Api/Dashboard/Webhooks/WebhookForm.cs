using Admin.Application.Webhooks;
using Admin.Data.Webhooks;

namespace Admin.Api.Dashboard.Webhooks;

internal sealed class WebhookForm
{
    public string? Url { get; set; }

    public List<string> Events { get; set; } = [];

    /// <summary>Whether a redirect counts as a delivery. Null, in a form without this field, keeps the stored value.</summary>
    public bool? Redirects { get; set; }

    /// <summary>Whether the user has agreed to drop the waiting events of the types that are no longer ticked.</summary>
    public bool Drop { get; set; }

    internal static SavedField[] ListSaved(Webhook webhook) =>
        [
            SavedField.Line("url", T("Address of the receiver"), webhook.Url),
            SavedField.Boxes("events", T("Events"), WebhookTypes.Optional.Where(webhook.Wants)),
            SavedField.Box("redirects", T("Count a redirect as delivered"), webhook.AcceptsRedirects),
        ];

    internal void Merge(FormMerge merge, Webhook webhook)
    {
        Url = merge.GetText("url", Url);
        Events = merge.GetTicked("events", Events);
        Redirects = merge.GetFlag("redirects", Redirects ?? webhook.AcceptsRedirects);
    }

    internal WebhookSettings ToSettings() => new(Url ?? "", Events, AcceptsRedirects: Redirects == true);
}

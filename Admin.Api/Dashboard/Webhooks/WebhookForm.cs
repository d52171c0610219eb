using Admin.Data.Webhooks;
using Admin.Importing.Fields;
using Microsoft.AspNetCore.Mvc.ModelBinding;
using ProductPlatform.Catalogue;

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

    /// <summary>Adds the errors of the fields. Admin.Worker checks whether the host is public, each time that it connects.</summary>
    internal bool Check(ModelStateDictionary state)
    {
        Url = state.CheckText("url", T("Address of the receiver"), PastedText.Clean(Url ?? ""), Webhook.MaxUrlLength);
        if (state.IsValid && !IsAddress(Url!))
            state.AddModelError("url", T("Enter an address such as https://example.com/hooks, without a user name or a password."));

        Events = [.. WebhookTypes.Optional.Intersect(Events)];
        if (Events.Count == 0)
            state.AddModelError("", T("Choose at least one event."));
        return state.IsValid;
    }

    private static bool IsAddress(string text)
    {
        try
        {
            return new Uri(text) is { Scheme: "http" or "https", UserInfo: "", Port: > 0, IdnHost.Length: > 0 and < 254 };
        }
        catch (UriFormatException)
        {
            return false;
        }
    }
}

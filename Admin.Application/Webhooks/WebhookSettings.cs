using Admin.Data.Webhooks;
using ProductPlatform.Catalogue;

namespace Admin.Application.Webhooks;

/// <summary>What an administrator chooses for an endpoint.</summary>
/// <param name="AcceptsRedirects">Whether a redirect counts as a delivery.</param>
public sealed record WebhookSettings(string Url, IReadOnlyList<string> Events, bool AcceptsRedirects)
{
    /// <summary>Adds the errors, and returns the values to store. Admin.Worker checks whether the host is public as it connects.</summary>
    internal WebhookSettings Check(InputErrors errors)
    {
        var url = errors.CheckText("url", T("Address of the receiver"), PastedText.Clean(Url), Webhook.MaxUrlLength)!;
        if (!errors.Has("url") && !IsAddress(url))
            errors.Add("url", T("Enter an address such as https://example.com/hooks, without a user name or a password."));

        List<string> events = [.. WebhookTypes.Optional.Intersect(Events)];
        if (events.Count == 0)
            errors.Add("", T("Choose at least one event."));
        return this with { Url = url, Events = events };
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

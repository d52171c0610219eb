using Admin.Data.Webhooks;

namespace Admin.Application.Webhooks;

public static class WebhookTexts
{
    public static string Describe(this WebhookAttempt attempt) =>
        attempt switch
        {
            { SentAt: null } => T("Waiting. Reload this page in a few seconds."),
            { IsSkipped: true } => T("Skipped"),
            { IsRedirectToResult: true, IsDelivered: false } => T(
                "HTTP {0}. Redirects aren’t followed. Enter the final address, or count a redirect as delivered.",
                attempt.Status
            ),
            { IsRedirect: true, IsDelivered: false } => T("HTTP {0}. Redirects aren’t followed. Enter the final address.", attempt.Status),
            { Status: { } status } => $"HTTP {status}",
            { Fault: WebhookFault.NotPublic } => T(
                "The address isn’t public. The setting {0} of Admin.Worker can allow it.",
                "Webhooks__AllowedHosts"
            ),
            { Fault: WebhookFault.Certificate } => T("There is no secure connection. Check the receiver’s certificate."),
            { Fault: WebhookFault.TimedOut } => T("The receiver didn’t answer in time."),
            _ => T("The receiver can’t be reached."),
        };

    /// <summary>Returns the type of an event, with the ID of its product.</summary>
    public static string GetName(this WebhookAttempt attempt) => attempt.ProductId is { } id ? $"{attempt.Type} #{id}" : attempt.Type;
}

using Admin.Data.Webhooks;

namespace Admin.Api.Dashboard.Webhooks;

/// <summary>Shows a new secret again to a repetition of the form that has created it, because the first response may not have arrived.</summary>
internal static class NewSecret
{
    internal static void ShowToRepetitions(PageModel page, Webhook webhook) =>
        new FormResult(page.Url.Page("/Webhooks/Change", new { id = webhook.Id })!, []) { Note = Identify(webhook) }.UseFor(page);

    internal static bool IsRepeated(PageModel page, Webhook webhook) => FormResult.TakeNote(page) == Identify(webhook);

    /// <summary>Differs for each secret, and says nothing about it.</summary>
    private static string Identify(Webhook webhook) =>
        $"webhook {webhook.Id} {webhook.PreviousSecretUntil?.Ticks / TimeSpan.TicksPerMicrosecond}";
}

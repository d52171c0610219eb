using Admin.Data.Webhooks;

namespace Admin.Api.Dashboard.Webhooks;

internal static class WebhookAudit
{
    internal static void AddWebhook(
        this AuditLog audit,
        HttpContext context,
        AuditPhrase phrase,
        Webhook webhook,
        params AuditText[] more
    ) => audit.Add(context, AuditKind.SettingsChanged, AuditPhrase.Shop, phrase.With([webhook.Host, .. more]));
}

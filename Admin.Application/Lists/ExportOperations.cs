namespace Admin.Application.Lists;

/// <summary>Allows a download of a list, and records it in the audit log. The details name the format and the filter.</summary>
public sealed class ExportOperations(AuditLog audit)
{
    public Task BeginProductsAsync(Actor actor, string details) =>
        BeginAsync(actor, Permissions.ViewProducts, AuditPhrase.Products, details);

    public Task BeginInsightsAsync(Actor actor, string details) =>
        BeginAsync(actor, Permissions.ViewProducts, AuditPhrase.Insights, details);

    public Task BeginChangesAsync(Actor actor, string details) => BeginAsync(actor, Permissions.ViewChanges, AuditPhrase.Changes, details);

    private Task BeginAsync(Actor actor, string permission, AuditText subject, string details)
    {
        actor.Require(permission);
        return audit.WriteAsync(actor, AuditKind.Exported, subject, details);
    }
}

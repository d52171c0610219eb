namespace Admin.Api.Access;

/// <summary>Writes audit log entries for the signed-in user of a request. The writes continue if the client disconnects.</summary>
internal static class RequestAudit
{
    internal static string Name(this ClaimsPrincipal user) => user.Identity?.Name is { Length: > 0 } name ? name : "dashboard";

    /// <summary>Adds an entry that the caller saves together with its changes.</summary>
    internal static void Add(
        this AuditLog audit,
        HttpContext context,
        AuditKind kind,
        AuditText subject,
        AuditText? details = null,
        DateTime? at = null
    ) => audit.Add(kind, context.User.Name(), ClientAddress.From(context), subject, details, at);

    /// <summary>Adds an entry about an action that changes no data, and saves it immediately.</summary>
    internal static Task WriteAsync(
        this AuditLog audit,
        HttpContext context,
        AuditKind kind,
        AuditText subject,
        AuditText? details = null
    ) => audit.WriteAsync(kind, context.User.Name(), ClientAddress.From(context), subject, details, CancellationToken.None);

    /// <summary>Runs an action that is not covered by a transaction. The entry is saved before the action starts.</summary>
    internal static Task<T> RunAsync<T>(
        this AuditLog audit,
        HttpContext context,
        AuditKind kind,
        AuditText subject,
        Func<Task<T>> run,
        Func<T, AuditText> outcome
    ) => audit.RunAsync(kind, context.User.Name(), ClientAddress.From(context), subject, run, outcome);
}

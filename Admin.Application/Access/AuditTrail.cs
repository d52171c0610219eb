namespace Admin.Application.Access;

/// <summary>Writes audit log entries for an actor. The writes can't be cancelled.</summary>
public static class AuditTrail
{
    /// <summary>Adds an entry that the caller saves together with its changes.</summary>
    public static void Add(
        this AuditLog audit,
        Actor actor,
        AuditKind kind,
        AuditText subject,
        AuditText? details = null,
        DateTime? at = null
    ) => audit.Add(kind, actor.Name, actor.Address, subject, details, at);

    /// <summary>Adds an entry about an action that changes no data, and saves it immediately.</summary>
    public static Task WriteAsync(this AuditLog audit, Actor actor, AuditKind kind, AuditText subject, AuditText? details = null) =>
        audit.WriteAsync(kind, actor.Name, actor.Address, subject, details, CancellationToken.None);

    /// <summary>Saves a refused sign-in. It never has the typed name, because people also type their passwords into that field.</summary>
    /// <param name="user">The account that has the name; null if there is none.</param>
    public static Task WriteRefusalAsync(this AuditLog audit, User? user, string address, AuditText reason) =>
        audit.WriteAsync(
            AuditKind.SignInRefused,
            user?.Label ?? AuditPhrase.UnknownUser.English,
            address,
            user is null ? AuditPhrase.UnknownUser.With() : AuditText.FromUser(user.Label),
            reason,
            CancellationToken.None
        );

    /// <summary>Runs an action that is not covered by a transaction. The entry is saved before the action starts.</summary>
    public static Task<T> RunAsync<T>(
        this AuditLog audit,
        Actor actor,
        AuditKind kind,
        AuditText subject,
        Func<Task<T>> run,
        Func<T, AuditText> outcome
    ) => audit.RunAsync(kind, actor.Name, actor.Address, subject, run, outcome);
}

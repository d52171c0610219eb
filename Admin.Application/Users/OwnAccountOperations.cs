using Admin.Data.Sending;

namespace Admin.Application.Users;

/// <summary>The settings that a user's browser stores. Null means the default of the browser.</summary>
public sealed record UserSettings(string? Language, string? Zone);

/// <summary>What users do with their own accounts. They need no permission for it.</summary>
public sealed class OwnAccountOperations(
    AdminDbContext db,
    Sessions sessions,
    ProviderLogins logins,
    WeeklySubscriptions subscriptions,
    AuditLog audit
)
{
    /// <param name="session">The ID of the session to end; null for all except <paramref name="currentSession"/>.</param>
    /// <returns>The number of ended sessions.</returns>
    public Task<int> EndSessionsAsync(Actor actor, string? session, string currentSession, CancellationToken cancellationToken) =>
        db.InTransactionAsync(
            async token =>
            {
                var user = await db.Users.AsNoTracking().SingleAsync(found => found.Id == actor.Id, token);
                var open = await sessions.ListAsync(user, token);
                var count = 0;
                foreach (var ending in open.Where(found => session is null ? found.Id != currentSession : found.Id == session))
                    count += await sessions.EndAsync(ending.Id, token);
                if (count == 0)
                    return 0;

                var details = AuditText.FromList(AuditPhrase.SessionsEnded.With(count), AuditPhrase.ByUser);
                audit.Add(actor, AuditKind.SessionsRevoked, AuditText.FromUser(user.Label), details);
                await db.SaveChangesAsync(token);
                return count;
            },
            cancellationToken
        );

    /// <inheritdoc cref="ProviderLogins.DisconnectAsync"/>
    public Task<bool> DisconnectAsync(
        Actor actor,
        string? issuer,
        string? subject,
        string currentSession,
        CancellationToken cancellationToken
    ) => logins.DisconnectAsync(actor, actor.Id, issuer, subject, currentSession, cancellationToken);

    /// <summary>Records changed settings. The weekly mail gets the current language.</summary>
    public Task ChangeSettingsAsync(Actor actor, UserSettings before, UserSettings after)
    {
        List<AuditText> changes = [];
        if (after.Language != before.Language)
            changes.Add(Describe(AuditPhrase.Language, after.Language));
        if (after.Zone != before.Zone)
            changes.Add(Describe(AuditPhrase.TimeZone, after.Zone));

        return db.InTransactionAsync(
            async token =>
            {
                await subscriptions.SetLanguageAsync(actor.Id, Language.Current.Code, token);
                if (changes.Count > 0)
                    audit.Add(actor, AuditKind.SettingsChanged, AuditText.FromUser(actor.Name), AuditText.FromList(changes));
                return await db.SaveChangesAsync(token);
            },
            CancellationToken.None
        );

        static AuditText Describe(AuditPhrase name, string? value) =>
            AuditPhrase.Labeled.With(name, value is null ? AuditPhrase.BrowserDefault : value);
    }
}

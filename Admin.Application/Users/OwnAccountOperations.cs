using Admin.Data.Sending;

namespace Admin.Application.Users;

/// <param name="Language">Null for the language of the browser.</param>
/// <param name="Zone">Null for the time zone of the shop.</param>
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

    /// <summary>Changes the language and the time zone of the dashboard. The weekly mail gets the same language.</summary>
    /// <param name="patch">Gets the settings of the locked account, and returns the wanted ones; null to cancel.</param>
    /// <param name="browserLanguage">The language of the mail if the settings have none.</param>
    /// <returns>The saved settings; null if the change was cancelled.</returns>
    public Task<UserSettings?> ChangeSettingsAsync(
        Actor actor,
        Func<UserSettings, UserSettings?> patch,
        Language browserLanguage,
        CancellationToken cancellationToken
    ) =>
        db.InTransactionAsync(
            async token =>
            {
                await db.LockUserAsync(actor.Id, token);
                var row = db.Users.Where(user => user.Id == actor.Id);
                var before = await row.Select(user => new UserSettings(user.Language, user.TimeZone)).SingleAsync(token);
                if (patch(before) is not { } after)
                    return null;

                await row.ExecuteUpdateAsync(
                    set => set.SetProperty(user => user.Language, after.Language).SetProperty(user => user.TimeZone, after.Zone),
                    token
                );
                await subscriptions.SetLanguageAsync(actor.Id, after.Language ?? browserLanguage.Code, token);
                if (after != before)
                    audit.Add(actor, AuditKind.SettingsChanged, AuditText.FromUser(actor.Name), Describe(before, after));
                await db.SaveChangesAsync(token);
                return after;
            },
            cancellationToken
        );

    private static AuditText? Describe(UserSettings before, UserSettings after)
    {
        List<AuditText> changes = [];
        if (after.Language != before.Language)
            changes.Add(Label(AuditPhrase.Language, after.Language, AuditPhrase.BrowserDefault));
        if (after.Zone != before.Zone)
            changes.Add(Label(AuditPhrase.TimeZone, after.Zone, AuditPhrase.ShopDefault));
        return AuditText.FromList(changes);

        static AuditText Label(AuditPhrase name, string? value, AuditPhrase otherwise) =>
            AuditPhrase.Labeled.With(name, value is null ? otherwise : value);
    }
}

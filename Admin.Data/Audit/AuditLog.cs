using ProductPlatform.Catalogue;

namespace Admin.Data.Audit;

/// <summary>Writes the audit log. The caller of <see cref="Add"/> saves the entry together with the action.</summary>
public sealed partial class AuditLog(AdminDbContext db, TimeProvider time, ILogger<AuditLog> logger)
{
    /// <summary>The details of an action that is running, or whose process was stopped.</summary>
    public static readonly AuditText Started = AuditText.FromList(AuditPhrase.Started, AuditPhrase.NoOutcome);

    /// <summary>Adds an entry that the caller saves together with its changes.</summary>
    /// <param name="details">Must not contain secrets.</param>
    /// <param name="at">The time of the action if the product history records the same time; null for now.</param>
    public AuditEntry Add(AuditKind kind, string actor, string? address, AuditText subject, AuditText? details = null, DateTime? at = null)
    {
        var storedSubject = ToColumns(subject, AuditModel.SubjectLength);
        var storedDetails = ToColumns(details ?? "", AuditModel.DetailsLength);
        var entry = new AuditEntry
        {
            At = at ?? time.GetUtcNow().UtcDateTime,
            Kind = kind,
            Actor = actor.Truncate(AuditModel.ActorLength),
            Address = (address ?? "").Truncate(AuditModel.AddressLength),
            Subject = storedSubject.English,
            CodedSubject = storedSubject.Coded,
            Details = storedDetails.English,
            CodedDetails = storedDetails.Coded,
        };
        db.AuditLog.Add(entry);
        return entry;
    }

    /// <summary>Saves an entry about an action that changes no data. A change and its entry belong in one transaction.</summary>
    public Task WriteAsync(
        AuditKind kind,
        string actor,
        string? address,
        AuditText subject,
        AuditText? details,
        CancellationToken cancellationToken
    )
    {
        Add(kind, actor, address, subject, details);
        return db.SaveChangesAsync(cancellationToken);
    }

    /// <summary>Runs an action without a transaction. The entry is saved before and is updated with the outcome.</summary>
    /// <param name="run">The action. It must continue when the client disconnects.</param>
    public async Task<T> RunAsync<T>(
        AuditKind kind,
        string actor,
        string? address,
        AuditText subject,
        Func<Task<T>> run,
        Func<T, AuditText> outcome
    )
    {
        var entry = Add(kind, actor, address, subject, Started);
        await db.SaveChangesAsync(CancellationToken.None);
        AuditText details = AuditPhrase.Unfinished;
        try
        {
            var result = await run();
            details = outcome(result);
            return result;
        }
        finally
        {
            await EndAsync(entry, details);
        }
    }

    /// <summary>
    /// The search and the export read the English text. A text that is too long for its column is stored without codes,
    /// so that a client can't make an entry arbitrarily large.
    /// </summary>
    private static (string English, string? Coded) ToColumns(AuditText text, int maxLength)
    {
        var english = text.ToString();
        return UnicodeText.Length(english) <= maxLength ? (english, text.ToJson()) : (english.Truncate(maxLength), null);
    }

    private async Task EndAsync(AuditEntry entry, AuditText outcome)
    {
        var (details, coded) = ToColumns(outcome, AuditModel.DetailsLength);
        try
        {
            await db
                .AuditLog.Where(started => started.Id == entry.Id)
                .ExecuteUpdateAsync(
                    change => change.SetProperty(started => started.Details, details).SetProperty(started => started.CodedDetails, coded),
                    CancellationToken.None
                );
        }
        catch (Exception exception) when (DatabaseFailure.IsDatabaseError(exception))
        {
            // The action is complete, so the caller must not get an error.
            Log.NoOutcome(logger, entry.Id, entry.Kind, entry.Subject, details, exception.GetBaseException().Message);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(
            LogLevel.Error,
            "The outcome of audit log entry {Id} ({Kind}, {Subject}) could not be saved. Outcome: {Outcome}. Database error: {Message}"
        )]
        internal static partial void NoOutcome(ILogger logger, long id, AuditKind kind, string subject, string outcome, string message);
    }
}

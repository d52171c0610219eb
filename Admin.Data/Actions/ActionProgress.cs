using System.Data;

namespace Admin.Data.Actions;

/// <summary>How many of its products an action has written. Both numbers are 0 before the first one.</summary>
public sealed record ActionProgress(int Done, int Total);

/// <summary>Keeps the progress of a form in the row of its action, so that each replica can answer for it.</summary>
public static class ActionProgressExtensions
{
    // The progress isn't committed before the action is.
    private static readonly TransactionOptions Watching = new() { Isolation = IsolationLevel.ReadUncommitted, Retry = false };

    /// <summary>Returns null unless an action of the form is running.</summary>
    public static Task<ActionProgress?> FindProgressAsync(this AdminDbContext db, string formId, CancellationToken cancellationToken) =>
        db.InTransactionAsync(
            token =>
                db.Set<ConfirmedAction>()
                    .Where(action => action.FormId == formId && action.Result == null)
                    .Select(action => new ActionProgress(action.Done ?? 0, action.Total ?? 0))
                    .FirstOrDefaultAsync(token),
            cancellationToken,
            Watching
        );

    /// <summary>Does nothing outside the action of a form.</summary>
    internal static Task ReportProgressAsync(this AdminDbContext db, int done, int total, CancellationToken cancellationToken) =>
        db.RunningAction is { FormId: not null, Id: var id } && done > 0
            ? db.Database.ExecuteSqlAsync($"UPDATE confirmed_actions SET done = {done}, total = {total} WHERE id = {id}", cancellationToken)
            : Task.CompletedTask;
}

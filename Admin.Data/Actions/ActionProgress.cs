using System.Data;
using System.Text.Json;

namespace Admin.Data.Actions;

/// <summary>How many of its products an action has written. Both numbers are 0 before the first one.</summary>
public sealed record ActionProgress(int Done, int Total)
{
    public bool IsFinished { get; init; }
}

/// <summary>Keeps the progress of a form in the row of its action, so that each replica can answer for it.</summary>
public static class ActionProgressExtensions
{
    // The progress isn't committed before the action is.
    private static readonly TransactionOptions Watching = new() { Isolation = IsolationLevel.ReadUncommitted, Retry = false };

    /// <summary>Returns the progress of the form's last action; null if it has none, or if that has saved nothing.</summary>
    public static async Task<ActionProgress?> FindProgressAsync(this AdminDbContext db, string formId, CancellationToken cancellationToken)
    {
        var last = await db.InTransactionAsync(token => db.FindActions(formId).FirstOrDefaultAsync(token), cancellationToken, Watching);
        if (last is null)
            return null;

        // A result that isn't committed can still be rolled back.
        var isFinished =
            last.Result is not null
            && await db.FindActions(formId).AnyAsync(action => action.Id == last.Id && action.Result != null, cancellationToken);
        return new ActionProgress(last.Done ?? 0, last.Total ?? 0) { IsFinished = isFinished };
    }

    /// <summary>Returns the result of the form's last finished action, or null.</summary>
    public static async Task<T?> FindResultAsync<T>(this AdminDbContext db, string formId, CancellationToken cancellationToken)
        where T : class =>
        await db.FindActions(formId).Select(action => action.Result).FirstOrDefaultAsync(cancellationToken) is { } json
            ? JsonSerializer.Deserialize<T>(json)
            : null;

    /// <summary>Does nothing outside the action of a form.</summary>
    internal static Task ReportProgressAsync(this AdminDbContext db, int done, int total, CancellationToken cancellationToken) =>
        db.RunningAction is { FormId: not null, Id: var id } && done > 0
            ? db.Database.ExecuteSqlAsync($"UPDATE confirmed_actions SET done = {done}, total = {total} WHERE id = {id}", cancellationToken)
            : Task.CompletedTask;

    /// <summary>A form has several actions if it was changed and sent again.</summary>
    private static IQueryable<ConfirmedAction> FindActions(this AdminDbContext db, string formId) =>
        db.Set<ConfirmedAction>().AsNoTracking().Where(action => action.FormId == formId).OrderByDescending(action => action.StartedAt);
}

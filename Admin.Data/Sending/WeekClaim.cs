namespace Admin.Data.Sending;

/// <summary>The right to send one user's mail of one week. It never expires, so a crash can lose that mail, but can't repeat it.</summary>
public sealed class WeekClaim(AdminDbContext db, WeeklySubscription subscription, DateOnly sunday)
{
    private bool _isTaken;

    /// <returns>False if another process has it, or if the user has unsubscribed.</returns>
    public async Task<bool> TryTakeAsync() => _isTaken = _isTaken || await MoveAsync(subscription.DoneUntil, sunday);

    /// <summary>Makes the mail due again, after the server has certainly not accepted it.</summary>
    public async Task ReturnAsync()
    {
        if (_isTaken)
            await MoveAsync(sunday, subscription.DoneUntil);
        _isTaken = false;
    }

    private Task<bool> MoveAsync(DateOnly from, DateOnly to) =>
        db.InTransactionAsync(
            async token =>
                await db
                    .WeeklySubscriptions.Where(row => row.UserId == subscription.UserId && row.DoneUntil == from)
                    .ExecuteUpdateAsync(set => set.SetProperty(row => row.DoneUntil, to), token) == 1,
            CancellationToken.None
        );
}

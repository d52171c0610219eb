namespace Admin.Data.Sending;

/// <summary>Reads and changes who gets the weekly mail.</summary>
public sealed class WeeklySubscriptions(AdminDbContext db)
{
    public Task<WeeklySubscription?> FindAsync(int userId, CancellationToken cancellationToken) =>
        db.WeeklySubscriptions.AsNoTracking().SingleOrDefaultAsync(row => row.UserId == userId, cancellationToken);

    public Task<bool> HasKeyAsync(string? key, CancellationToken cancellationToken) =>
        db.WeeklySubscriptions.AnyAsync(row => row.Key == key, cancellationToken);

    /// <summary>Returns the subscriptions that lack the mail of the week up to this Sunday.</summary>
    public Task<List<Tuple<WeeklySubscription, User>>> ListDueAsync(DateOnly sunday, CancellationToken cancellationToken)
    {
        var due =
            from subscription in db.WeeklySubscriptions
            where !subscription.IsHeld && subscription.DoneUntil < sunday
            join user in db.Users on subscription.UserId equals user.Id
            select Tuple.Create(subscription, user);
        return due.AsNoTracking().ToListAsync(cancellationToken);
    }

    /// <summary>Adds a subscription, unless the user has one.</summary>
    public Task AddAsync(WeeklySubscription subscription, CancellationToken cancellationToken) =>
        db.InTransactionAsync(
            async token =>
            {
                await Accounts.LockAsync(db, token);
                if (await FindAsync(subscription.UserId, token) is null)
                    db.WeeklySubscriptions.Add(subscription);
                return await db.SaveChangesAsync(token);
            },
            cancellationToken
        );

    /// <param name="code">The ISO 639-1 code. If it differs from the stored one, it also decides the formats.</param>
    public Task SetLanguageAsync(int userId, string code, CancellationToken cancellationToken) =>
        db
            .WeeklySubscriptions.Where(row => row.UserId == userId && row.Language != code)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.Language, code).SetProperty(row => row.Culture, code), cancellationToken);

    public Task RemoveAsync(int userId, CancellationToken cancellationToken) =>
        db.WeeklySubscriptions.Where(row => row.UserId == userId).ExecuteDeleteAsync(cancellationToken);

    /// <summary>Returns false if no subscription has this key.</summary>
    public async Task<bool> RemoveByKeyAsync(string? key, CancellationToken cancellationToken) =>
        await db.WeeklySubscriptions.Where(row => row.Key == key).ExecuteDeleteAsync(cancellationToken) > 0;
}

namespace Admin.Data.Users;

/// <summary>Locks a user or a group until the current transaction ends, so that a form can compare its values before it saves.</summary>
public static class AccountLocks
{
    public static Task LockUserAsync(this AdminDbContext db, int id, CancellationToken cancellationToken) =>
        LockAsync(db, $"SELECT id AS Value FROM users WHERE id = {id} FOR UPDATE", cancellationToken);

    public static Task LockGroupAsync(this AdminDbContext db, int id, CancellationToken cancellationToken) =>
        LockAsync(db, $"SELECT id AS Value FROM `groups` WHERE id = {id} FOR UPDATE", cancellationToken);

    private static Task<List<int>> LockAsync(AdminDbContext db, FormattableString query, CancellationToken cancellationToken) =>
        db.InTransactionAsync(
            async token =>
            {
                // Each change of an account takes this lock first. Another order could deadlock.
                await Accounts.LockAsync(db, token);
                return await db.Database.SqlQuery<int>(query).ToListAsync(token);
            },
            cancellationToken
        );
}

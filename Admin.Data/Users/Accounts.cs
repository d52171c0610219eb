namespace Admin.Data.Users;

/// <summary>Changes accounts in transactions. A change that would remove the last superuser who can sign in is rejected.</summary>
public sealed class Accounts(AdminDbContext db, UserManager<User> users, PasswordHashing passwords)
{
    internal static readonly IdentityError LastSuperuser = new()
    {
        Code = "",
        Description = "This is the last superuser who can sign in. Make another user a superuser first.",
    };

    internal static readonly IdentityError EmailTaken = new()
    {
        Code = nameof(User.Email),
        Description = "A user with that email address already exists.",
    };

    /// <summary>Runs a change in a transaction. It is rolled back if it fails or if no superuser could sign in afterwards.</summary>
    /// <param name="change">Reads, changes and saves the account, and adds an audit log entry. It can run more than once.</param>
    public Task<IdentityResult> ApplyAsync(Func<Task<IdentityResult>> change, CancellationToken cancellationToken) =>
        db.InTransactionAsync(
            async token =>
            {
                // The lock lasts until the commit, so that two superusers can't remove each other's rights at the same time.
                await LockAsync(db, token);
                var before = await HasSuperuserAsync(token);
                var result = await change();
                return result.Succeeded && before && !await HasSuperuserAsync(token) ? IdentityResult.Failed(LastSuperuser) : result;
            },
            cancellationToken,
            commitsIf: result => result.Succeeded
        );

    /// <summary>Makes other changes of accounts wait until the current transaction ends.</summary>
    public static Task LockAsync(AdminDbContext db, CancellationToken cancellationToken) =>
        db.Database.SqlQuery<int>($"SELECT id AS Value FROM users WHERE is_superuser FOR UPDATE").ToListAsync(cancellationToken);

    /// <summary>Adds a user. The password is optional.</summary>
    /// <param name="hash">The hash of the password if it was computed before the transaction.</param>
    public async Task<IdentityResult> CreateAsync(User user, string? password, CancellationToken cancellationToken, string? hash = null)
    {
        if (await FindErrorsAsync(user, password, cancellationToken) is { Count: > 0 } errors)
            return IdentityResult.Failed([.. errors]);
        if (password is not null)
            user.PasswordHash = hash ?? await passwords.HashAsync(password, cancellationToken);
        return await users.CreateAsync(user);
    }

    /// <summary>Saves a tracked user's changes.</summary>
    public async Task<IdentityResult> UpdateAsync(User user, CancellationToken cancellationToken)
    {
        // Users who were imported or added with SQL have no security stamp, but the framework requires one.
        user.SecurityStamp ??= Guid.NewGuid().ToString();
        return await FindErrorsAsync(user, null, cancellationToken) is { Count: > 0 } errors
            ? IdentityResult.Failed([.. errors])
            : await users.UpdateAsync(user);
    }

    /// <summary>Changes a user's password and ends the user's sessions.</summary>
    /// <param name="hash">The hash of the password if it was computed before the transaction.</param>
    public async Task<IdentityResult> SetPasswordAsync(User user, string password, string? hash = null)
    {
        if (await FindPasswordErrorsAsync(user, password) is { Count: > 0 } errors)
            return IdentityResult.Failed([.. errors]);
        user.PasswordHash = hash ?? await passwords.HashAsync(password, CancellationToken.None);
        return await users.UpdateSecurityStampAsync(user);
    }

    /// <summary>Returns whether a superuser exists who can sign in.</summary>
    public Task<bool> HasSuperuserAsync(CancellationToken cancellationToken) =>
        db.Users.AnyAsync(user => user.IsSuperuser && user.IsActive && user.IsStaff && user.PasswordHash != null, cancellationToken);

    /// <summary>Returns all errors at once. The framework would stop at the first one.</summary>
    public async Task<List<IdentityError>> FindErrorsAsync(User user, string? password, CancellationToken cancellationToken)
    {
        List<IdentityError> errors = [];
        foreach (var validator in users.UserValidators)
            errors.AddRange((await validator.ValidateAsync(users, user)).Errors);
        if (await db.Users.AnyAsync(other => other.Email == user.Email && other.Id != user.Id, cancellationToken))
            errors.Add(EmailTaken);
        if (password is not null)
            errors.AddRange(await FindPasswordErrorsAsync(user, password));
        return errors;
    }

    private async Task<List<IdentityError>> FindPasswordErrorsAsync(User user, string password)
    {
        List<IdentityError> errors = [];
        foreach (var validator in users.PasswordValidators)
            errors.AddRange((await validator.ValidateAsync(users, user, password)).Errors);
        return errors;
    }
}

namespace Admin.Data.Auth;

/// <summary>The password of the user <c>admin</c> that the AppHost generates.</summary>
public static class InitialPassword
{
    /// <summary>Returns whether the user still has this password.</summary>
    public static Task<bool> HasInitialPasswordAsync(this AdminDbContext db, int userId, CancellationToken cancellationToken) =>
        db.Users.AnyAsync(
            user => user.Id == userId && user.InitialPasswordHash != null && user.InitialPasswordHash == user.PasswordHash,
            cancellationToken
        );
}

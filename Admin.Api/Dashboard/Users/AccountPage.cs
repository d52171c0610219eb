namespace Admin.Api.Dashboard.Users;

/// <summary>A page that changes the access of a user, who must not have more permissions than the viewer.</summary>
internal abstract class AccountPage : PageModel
{
    internal User Account { get; private set; } = null!;

    /// <summary>Loads the user. Returns the response if the viewer can't change the user; otherwise null.</summary>
    protected async Task<IActionResult?> LoadAsync(AdminDbContext db, int id, CancellationToken cancellationToken)
    {
        if (await db.Users.AsNoTracking().SingleOrDefaultAsync(found => found.Id == id, cancellationToken) is not { } user)
            return NotFound();

        Account = user;
        return this.Actor.IsOutrankedBy(await UserRights.ReadAsync(db, user, cancellationToken)) ? Forbid() : null;
    }
}

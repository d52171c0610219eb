namespace Admin.Api.Dashboard.Groups;

internal abstract class GroupPage : PageModel
{
    internal Group Group { get; private set; } = null!;
    internal int Members { get; private set; }

    /// <summary>Whether the group has permissions that the viewer lacks. Then the viewer can't change it.</summary>
    internal bool OutranksViewer { get; private set; }

    protected async Task<bool> LoadAsync(AdminDbContext db, int id, CancellationToken cancellationToken)
    {
        var group = await db
            .Groups.AsNoTracking()
            .Include(found => found.Permissions)
            .SingleOrDefaultAsync(found => found.Id == id, cancellationToken);
        if (group is null)
            return false;

        Group = group;
        Members = await db.Users.CountAsync(user => user.Groups.Any(found => found.Id == id), cancellationToken);
        OutranksViewer = this.Actor.IsOutrankedBy(UserRights.From(group));
        return true;
    }
}

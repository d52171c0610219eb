namespace Admin.Api.Dashboard.Groups;

[Authorize(Policy = Permissions.DeleteGroups)]
internal sealed class DeleteModel(AdminDbContext db, GroupOperations groups) : GroupPage
{
    /// <summary>Whether the viewer gets permissions from this role.</summary>
    internal bool IsOwnRole { get; private set; }

    public async Task<IActionResult> OnGetAsync([FromRoute] int id, CancellationToken cancellationToken)
    {
        if (!await LoadAsync(db, id, cancellationToken))
            return NotFound();

        IsOwnRole = await IsOwnAsync(id, cancellationToken);
        return OutranksViewer ? Forbid() : Page();
    }

    public async Task<IActionResult> OnPostAsync([FromRoute] int id, CancellationToken cancellationToken)
    {
        // Without the role, the viewer may be unable to open the list.
        var next = await IsOwnAsync(id, cancellationToken) ? "/Index" : "/Groups/Index";
        if (await groups.DeleteAsync(this.Actor, id, cancellationToken) is not { } deleted)
            return NotFound();

        TempData.Add(Flash.Done(T("The role {0} was deleted."), Roles.GetLabel(deleted)));
        return RedirectToPage(next);
    }

    private Task<bool> IsOwnAsync(int id, CancellationToken cancellationToken) =>
        db.Users.AnyAsync(
            user => user.Id == User.Id() && !user.IsSuperuser && user.Groups.Any(role => role.Id == id && role.Permissions.Count > 0),
            cancellationToken
        );
}

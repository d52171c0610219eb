namespace Admin.Api.Dashboard.Groups;

[Authorize(Policy = Permissions.DeleteGroups)]
internal sealed class DeleteModel(AdminDbContext db, GroupOperations groups) : GroupPage
{
    public async Task<IActionResult> OnGetAsync([FromRoute] int id, CancellationToken cancellationToken) =>
        !await LoadAsync(db, id, cancellationToken) ? NotFound()
        : OutranksViewer ? Forbid()
        : Page();

    public async Task<IActionResult> OnPostAsync([FromRoute] int id, CancellationToken cancellationToken)
    {
        if (await groups.DeleteAsync(this.Actor, id, cancellationToken) is not { } deleted)
            return NotFound();

        TempData.Add(Flash.Done(T("The role {0} was deleted."), deleted.Name));
        return RedirectToPage("/Groups/Index");
    }
}

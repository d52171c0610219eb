namespace Admin.Api.Dashboard.Groups;

[Authorize(Policy = Permissions.ViewGroups)]
internal sealed class ChangeModel(AdminDbContext db, GroupOperations groups) : GroupPage
{
    [BindProperty]
    public GroupForm Form { get; set; } = new();

    internal bool MayChange => User.Can(Permissions.ChangeGroups) && !OutranksViewer;

    public async Task<IActionResult> OnGetAsync([FromRoute] int id, CancellationToken cancellationToken)
    {
        if (!await LoadAsync(db, id, cancellationToken))
            return Missing(id);

        Form = GroupForm.From(Group);
        FormMerge.Show(ViewData, GroupForm.ListSaved(Group));
        return Page();
    }

    public async Task<IActionResult> OnPostAsync([FromRoute] int id, string? then, bool giveUp, CancellationToken cancellationToken)
    {
        FormMerge merge = null!;
        var actor = this.Actor with { AcceptsLossOfRights = giveUp };
        var result = await groups.ChangeAsync(actor, id, Merge, confirm: () => !merge.ReportConflicts(), cancellationToken);
        if (ModelState.Accept(result) is not { } changed)
            return await LoadAsync(db, id, cancellationToken) ? Page() : Missing(id);

        var address = Url.Page("/Groups/Change", new { id })!;
        TempData.Add(Flash.Done(T("The role {0} was changed."), Roles.GetLabel(changed), address));
        return giveUp ? RedirectToPage("/Index") : this.AfterSave(then, address, Url.Page("/Groups/Index")!);

        GroupDetails Merge(Group stored)
        {
            merge = FormMerge.From(this, GroupForm.ListSaved(stored));
            Form.Merge(merge);
            return Form.ToDetails();
        }
    }

    private RedirectToPageResult Missing(int id) =>
        this.Missing("/Groups/Index", T("A role with ID {0} doesn't exist. Perhaps it was deleted.", id));
}

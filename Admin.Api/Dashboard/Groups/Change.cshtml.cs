namespace Admin.Api.Dashboard.Groups;

[Authorize(Policy = Permissions.ViewGroups)]
internal sealed class ChangeModel(AdminDbContext db, AuditLog audit) : GroupPage
{
    [BindProperty]
    public GroupForm Form { get; set; } = new();

    internal bool MayChange => User.Can(Permissions.ChangeGroups) && !OutranksViewer;

    public async Task<IActionResult> OnGetAsync([FromRoute] int id, CancellationToken cancellationToken)
    {
        if (!await LoadAsync(db, id, cancellationToken))
            return this.Missing("/Groups/Index", T("A role with ID {0} doesn't exist. Perhaps it was deleted.", id));

        Form = GroupForm.From(Group);
        FormMerge.Show(ViewData, GroupForm.ListSaved(Group));
        return Page();
    }

    public async Task<IActionResult> OnPostAsync([FromRoute] int id, string? then, CancellationToken cancellationToken)
    {
        if (User.Can(Permissions.ChangeGroups))
            await db.LockGroupAsync(id, cancellationToken);
        if (!await LoadAsync(db, id, cancellationToken))
            return this.Missing("/Groups/Index", T("A role with ID {0} doesn't exist. Perhaps it was deleted.", id));

        var merge = FormMerge.From(this, GroupForm.ListSaved(Group));
        Form.Merge(merge);
        if (!MayChange || !GroupForm.CanBeGrantedBy(User, Form.Permissions))
            return Forbid();
        if (!await Form.CheckAsync(db, Group, ModelState, cancellationToken) || merge.ReportConflicts())
            return Page();

        var details = Form.ApplyTo(Group);
        audit.Add(HttpContext, AuditKind.GroupChanged, AuditText.FromGroup(Group.Name), details);
        await db.SaveChangesAsync(cancellationToken);

        var address = Url.Page("/Groups/Change", new { id })!;
        TempData.Add(Flash.Done(T("The role {0} was changed."), Group.Name, address));
        return this.AfterSave(then, address, Url.Page("/Groups/Index")!);
    }
}

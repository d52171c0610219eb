namespace Admin.Api.Dashboard.Groups;

[Authorize(Policy = Permissions.AddGroups)]
internal sealed class AddModel(GroupOperations groups) : PageModel
{
    [BindProperty]
    public GroupForm Form { get; set; } = new();

    public async Task<IActionResult> OnPostAsync(string? then, CancellationToken cancellationToken)
    {
        if (ModelState.Accept(await groups.AddAsync(this.Actor, Form.ToDetails(), cancellationToken)) is not { } group)
            return Page();

        var address = Url.Page("/Groups/Change", new { id = group.Id })!;
        TempData.Add(Flash.Done(T("The role {0} was added."), group.Name, address) with { AddUrl = Url.Page("/Groups/Add") });
        return this.AfterSave(then, address, Url.Page("/Groups/Index")!);
    }
}

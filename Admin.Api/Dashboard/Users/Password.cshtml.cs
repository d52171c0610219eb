namespace Admin.Api.Dashboard.Users;

/// <summary>Sets the password of another user. Users change their own on another page, which asks for the current one.</summary>
[Authorize(Policy = Permissions.ChangeUsers)]
internal sealed class PasswordModel(AdminDbContext db, UserAccessOperations access) : AccountPage
{
    [BindProperty]
    public NewPassword New { get; set; } = new();

    public async Task<IActionResult> OnGetAsync([FromRoute] int id, CancellationToken cancellationToken) =>
        id == User.Id() ? RedirectToPage("/SignIn/Password") : await LoadAsync(db, id, cancellationToken) ?? Page();

    public async Task<IActionResult> OnPostAsync([FromRoute] int id, CancellationToken cancellationToken)
    {
        if (await OnGetAsync(id, cancellationToken) is var elsewhere and not PageResult)
            return elsewhere;
        if (ModelState.Accept(await access.SetPasswordAsync(this.Actor, id, New, cancellationToken)) is null)
            return Page();

        var address = Url.Page("/Users/Change", new { id });
        TempData.Add(Flash.Done(T("The password of {0} was set."), Account.Label, address));
        return RedirectToPage("/Users/Change", new { id });
    }
}

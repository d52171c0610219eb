namespace Admin.Api.Dashboard.Users;

/// <summary>Sets the password of another user. Users change their own on another page, which asks for the current one.</summary>
[Authorize(Policy = Permissions.ChangeUsers)]
internal sealed class PasswordModel(AdminDbContext db, Accounts accounts, Sessions sessions, PasswordHashing passwords, AuditLog audit)
    : AccountPage
{
    [BindProperty]
    public NewPassword New { get; set; } = new();

    public async Task<IActionResult> OnGetAsync([FromRoute] int id, CancellationToken cancellationToken) =>
        id == User.Id() ? RedirectToPage("/SignIn/Password") : await LoadAsync(db, id, cancellationToken) ?? Page();

    public async Task<IActionResult> OnPostAsync([FromRoute] int id, CancellationToken cancellationToken)
    {
        if (await OnGetAsync(id, cancellationToken) is var elsewhere and not PageResult)
            return elsewhere;
        if (!New.Check(ModelState))
            return Page();

        var hash = await passwords.HashAsync(New.Password!, cancellationToken);
        var result = await accounts.ApplyAsync(
            async () =>
            {
                var user = await db.Users.SingleAsync(found => found.Id == id, cancellationToken);
                audit.Add(HttpContext, AuditKind.PasswordChanged, AuditText.FromUser(user.Label));
                await sessions.EndAllAsync(id, cancellationToken);
                return await accounts.SetPasswordAsync(user, New.Password!, hash);
            },
            cancellationToken
        );
        if (!ModelState.Accept(result))
            return Page();

        var address = Url.Page("/Users/Change", new { id });
        TempData.Add(Flash.Done(T("The password of {0} was set."), Account.Label, address));
        return RedirectToPage("/Users/Change", new { id });
    }
}

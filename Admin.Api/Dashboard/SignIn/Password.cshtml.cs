using Microsoft.AspNetCore.RateLimiting;

namespace Admin.Api.Dashboard.SignIn;

[EnableRateLimiting(RateLimits.SignIns)]
internal sealed class PasswordModel(
    AdminDbContext db,
    Accounts accounts,
    PasswordHashing passwords,
    CredentialCheck credentials,
    Sessions sessions,
    AuditLog audit
) : PageModel
{
    [BindProperty]
    public string? Current { get; set; }

    [BindProperty]
    public NewPassword New { get; set; } = new();

    /// <summary>Whether the form asks for the current password. Users who signed in with a link don't know the initial one.</summary>
    internal bool AsksForCurrent { get; private set; }

    public async Task OnGetAsync(CancellationToken cancellationToken) =>
        AsksForCurrent = !await db.HasInitialPasswordAsync(User.Id(), cancellationToken);

    [WithoutTransaction]
    public async Task<IActionResult> OnPostAsync(CancellationToken cancellationToken)
    {
        await OnGetAsync(cancellationToken);
        var account = await db.Users.AsNoTracking().SingleAsync(user => user.Id == User.Id(), cancellationToken);
        if (AsksForCurrent && await credentials.FindPasswordErrorAsync(HttpContext, account, Current) is { } error)
            ModelState.AddModelError("current", error);
        if (!New.Check(ModelState) || !ModelState.IsValid)
            return Page();

        var hash = await passwords.HashAsync(New.Password!, cancellationToken);
        var result = await accounts.ApplyAsync(
            async () =>
            {
                var changed = await db.Users.SingleAsync(user => user.Id == User.Id(), cancellationToken);
                audit.Add(HttpContext, AuditKind.PasswordChanged, AuditText.FromUser(changed.Label), AuditPhrase.ByUser);
                var set = await accounts.SetPasswordAsync(changed, New.Password!, hash);
                if (set.Succeeded)
                    await sessions.EndOthersAsync(User.Session(), changed, cancellationToken);
                return set;
            },
            cancellationToken
        );
        if (!ModelState.Accept(result))
            return Page();

        TempData.Add(Flash.Done(T("Your password was changed. Your other sessions have ended.")));
        return RedirectToPage("/Index");
    }
}

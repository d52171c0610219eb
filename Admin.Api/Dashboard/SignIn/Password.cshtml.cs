using Admin.Application.SignIn;
using Microsoft.AspNetCore.RateLimiting;

namespace Admin.Api.Dashboard.SignIn;

[EnableRateLimiting(RateLimits.SignIns)]
internal sealed class PasswordModel(AdminDbContext db, CredentialOperations credentials, DeviceCookie devices) : PageModel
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
        var proof = new IdentityProof(devices.Describe(HttpContext), User.Session(), Current);
        if (!ModelState.Accept(await credentials.ChangePasswordAsync(this.Actor, proof, New, cancellationToken)))
            return Page();

        TempData.Add(Flash.Done(T("Your password was changed. Your other sessions have ended.")));
        return RedirectToPage("/Index");
    }
}

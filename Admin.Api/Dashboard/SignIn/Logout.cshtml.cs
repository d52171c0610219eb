using Admin.Application.SignIn;
using Microsoft.AspNetCore.Authentication;

namespace Admin.Api.Dashboard.SignIn;

/// <summary>Signs out with a form only, so that a link or picture of another site can't do it.</summary>
[AllowWithoutSecondFactor]
internal sealed class LogoutModel(AdminDbContext db, Sessions sessions, AuditLog audit, IOptions<ProviderOptions> provider) : PageModel
{
    public StatusCodeResult OnGet() => StatusCode(StatusCodes.Status405MethodNotAllowed);

    [SafeToRepeat]
    public async Task<IActionResult> OnPostAsync()
    {
        // Don't use the cancellation token of the request: the session must end even if the user closes the browser.
        await db.InTransactionAsync(
            async token =>
            {
                await sessions.EndAsync(User.Session(), token);
                audit.Add(HttpContext, AuditKind.SignedOut, AuditText.FromUser(User.Name()));
                return await db.SaveChangesAsync(token);
            },
            CancellationToken.None
        );
        await HttpContext.SignOutAsync(DashboardAccess.Scheme);
        if (provider.Value.IsConfigured)
            ProviderPrompt.Require(HttpContext);
        TempData.Add(Flash.Done(T("You are signed out.")));
        return RedirectToPage("/SignIn/Login");
    }
}

using Admin.Application.SignIn;
using Microsoft.AspNetCore.Authentication;

namespace Admin.Api.Dashboard.SignIn;

/// <summary>Signs out with a form only, so that a link or picture of another site can't do it.</summary>
[AllowWithoutSecondFactor]
internal sealed class LogoutModel(SignInOperations signIn, IOptions<ProviderOptions> provider) : PageModel
{
    public StatusCodeResult OnGet() => StatusCode(StatusCodes.Status405MethodNotAllowed);

    [SafeToRepeat]
    public async Task<IActionResult> OnPostAsync()
    {
        await signIn.SignOutAsync(this.Actor, User.Session());
        await HttpContext.SignOutAsync(DashboardAccess.Scheme);
        if (provider.Value.IsConfigured())
            ProviderPrompt.Require(HttpContext);
        TempData.Add(Flash.Done(T("You are signed out.")));
        return RedirectToPage("/SignIn/Login");
    }
}

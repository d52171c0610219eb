using Admin.Application.SignIn;
using Microsoft.AspNetCore.RateLimiting;

namespace Admin.Api.Dashboard.SignIn;

/// <summary>Sends a link for a new password. The response is the same whether the account exists or not.</summary>
[AllowAnonymous]
[EnableRateLimiting(RateLimits.SignIns)]
internal sealed class ForgottenModel(PasswordLinks links, PasswordLinkRequests requests) : PageModel
{
    [BindProperty]
    public string? Username { get; set; }

    internal bool IsAvailable => links.IsAvailable(HttpContext);

    internal string[] Command { get; } = ["change-password", "admin"];

    [SafeToRepeat]
    public IActionResult OnPost()
    {
        if (!IsAvailable)
            return Page();

        var name = ModelState.CheckText("username", T("User name or email address"), Username, Admin.Data.Users.User.EmailLength);
        if (!ModelState.IsValid)
            return Page();

        var page = Url.PageLink("/SignIn/Welcome")!;
        requests.Add(new PasswordLinkRequest(name!, page, ClientAddress.From(HttpContext), CultureInfo.CurrentUICulture));
        var message = T("If there is an account for {0}, you will receive an email with a link. The link works for one hour.");
        TempData.Add(Flash.Done(message, name) with { KeepsDrafts = true });
        return RedirectToPage("/SignIn/Login");
    }
}

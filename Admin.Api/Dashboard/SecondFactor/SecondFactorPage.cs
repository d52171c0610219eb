using Admin.Application.SignIn;
using Microsoft.AspNetCore.Mvc.Filters;
using Microsoft.AspNetCore.RateLimiting;

namespace Admin.Api.Dashboard.SecondFactor;

/// <summary>A page that changes a second factor. The signed-in user must prove the identity again.</summary>
[EnableRateLimiting(RateLimits.SignIns)]
internal abstract class SecondFactorPage(CredentialOperations credentials, DeviceCookie devices) : PageModel
{
    [BindProperty]
    public string? Current { get; set; }

    [BindProperty]
    public string? Code { get; set; }

    internal CredentialState State { get; private set; } = null!;

    internal User Account => State.Account;

    protected CredentialOperations Credentials => credentials;

    protected IdentityProof Proof => new(devices.Describe(HttpContext), User.Session(), Current, Code);

    /// <summary>Whether the page applies to <see cref="Account"/>. Otherwise, it redirects to the user's account.</summary>
    protected abstract bool IsAvailable { get; }

    public override async Task OnPageHandlerExecutionAsync(PageHandlerExecutingContext context, PageHandlerExecutionDelegate next)
    {
        State = await credentials.ReadStateAsync(this.Actor, User.Session(), HttpContext.RequestAborted);
        if (IsAvailable)
            await next();
        else
            context.Result = RedirectToPage("/Account");
    }

    /// <summary>Only hashes of the recovery codes are stored, so a repetition of the form can't show them again.</summary>
    protected void ShowCodesOnce()
    {
        var notice = Flash.Warn(T("Your new recovery codes were shown only once. If you haven’t saved them, create new ones."));
        new FormResult(Url.Page("/Account")!, [notice]).UseFor(this);
    }
}

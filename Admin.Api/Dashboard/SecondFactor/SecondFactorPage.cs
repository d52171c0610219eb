using Admin.Api.Dashboard.SignIn;
using Microsoft.AspNetCore.Mvc.Filters;
using Microsoft.AspNetCore.RateLimiting;

namespace Admin.Api.Dashboard.SecondFactor;

/// <summary>A page that changes a second factor. The signed-in user must prove the identity again.</summary>
[EnableRateLimiting(RateLimits.SignIns)]
internal abstract class SecondFactorPage(AdminDbContext db, Accounts accounts, CredentialCheck credentials) : PageModel
{
    /// <summary>How long the recovery code of a sign-in also counts as the proof here. It may have been the user's last one.</summary>
    private static readonly TimeSpan RecoveryPeriod = TimeSpan.FromMinutes(15);

    [BindProperty]
    public string? Current { get; set; }

    [BindProperty]
    public string? Code { get; set; }

    internal User Account { get; private set; } = null!;

    /// <summary>Whether the form asks for the password. Users who signed in with a link don't know the initial one.</summary>
    internal bool AsksForPassword { get; private set; }
    internal bool AsksForCode { get; private set; }

    protected AdminDbContext Db => db;

    /// <summary>Whether the page applies to <see cref="Account"/>. Otherwise, it redirects to the user's account.</summary>
    protected abstract bool IsAvailable { get; }

    public override async Task OnPageHandlerExecutionAsync(PageHandlerExecutingContext context, PageHandlerExecutionDelegate next)
    {
        var cancellationToken = HttpContext.RequestAborted;
        Account = await db.Users.AsNoTracking().SingleAsync(user => user.Id == User.Id(), cancellationToken);
        if (!IsAvailable)
        {
            context.Result = RedirectToPage("/Account");
            return;
        }

        var (id, since) = (User.Session(), HttpContext.UtcNow() - RecoveryPeriod);
        var isRecovering = await db.Sessions.AnyAsync(
            session => session.Id == id && session.Proof == SignInProof.RecoveryCode && session.StartedAt > since,
            cancellationToken
        );
        AsksForCode = Account.HasSecondFactor && !isRecovering;
        AsksForPassword = Account.PasswordHash is not null && !await db.HasInitialPasswordAsync(Account.Id, cancellationToken);
        await next();
    }

    /// <summary>Checks the password and the code, and changes the tracked user. Returns false if the form has errors.</summary>
    protected async Task<bool> TryChangeAsync(Func<User, Task<IdentityResult>> change)
    {
        if (AsksForPassword && await credentials.FindPasswordErrorAsync(HttpContext, Account, Current) is { } error)
        {
            ModelState.AddModelError("current", error);
            return false;
        }

        var cancellationToken = HttpContext.RequestAborted;
        var result = AsksForCode
            ? await credentials.ApplyWithCodeAsync(HttpContext, Account, Code, (user, _) => ChangeIfCurrentAsync(user))
            : await accounts.ApplyAsync(
                async () => await ChangeIfCurrentAsync(await db.Users.SingleAsync(user => user.Id == Account.Id, cancellationToken)),
                cancellationToken
            );
        return ModelState.Accept(result);

        // The proof applies to the account as it was when the request began.
        async Task<IdentityResult> ChangeIfCurrentAsync(User user) =>
            user.SecurityStamp == Account.SecurityStamp ? await change(user) : Conflict();
    }

    /// <summary>Only hashes of the recovery codes are stored, so a repetition of the form can't show them again.</summary>
    protected void ShowCodesOnce()
    {
        var notice = Flash.Warn(T("Your new recovery codes were shown only once. If you haven’t saved them, create new ones."));
        new FormResult(Url.Page("/Account")!, [notice]).UseFor(this);
    }

    protected static IdentityResult Conflict() =>
        IdentityResult.Failed(new IdentityError { Code = "", Description = T("Your account has changed in the meantime. Try again.") });
}

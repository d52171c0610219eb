using Admin.Api.Dashboard.SignIn;

namespace Admin.Api.Dashboard.SecondFactor;

internal sealed class TurnOffModel(
    AdminDbContext db,
    Accounts accounts,
    CredentialCheck credentials,
    SecondFactors factors,
    Sessions sessions,
    AuditLog audit,
    IOptions<SignInLimits> settings
) : SecondFactorPage(db, accounts, credentials)
{
    protected override bool IsAvailable => Account.HasSecondFactor && !settings.Value.RequireSecondFactor;

    [WithoutTransaction]
    public async Task<IActionResult> OnPostAsync(CancellationToken cancellationToken)
    {
        if (!await TryChangeAsync(user => RemoveAsync(user, cancellationToken)))
            return Page();

        TempData.Add(Flash.Done(T("Two-factor authentication is off. Your other sessions have ended.")));
        return RedirectToPage("/Account");
    }

    private async Task<IdentityResult> RemoveAsync(User user, CancellationToken cancellationToken)
    {
        audit.Add(HttpContext, AuditKind.UserChanged, AuditText.FromUser(user.Label), AuditPhrase.SecondFactorRemoved);
        var result = await factors.RemoveAsync(user, cancellationToken);
        if (result.Succeeded)
            await sessions.EndOthersAsync(User.Session(), user, cancellationToken);
        return result;
    }
}

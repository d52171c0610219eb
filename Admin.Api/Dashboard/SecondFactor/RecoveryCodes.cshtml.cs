using Admin.Api.Dashboard.SignIn;

namespace Admin.Api.Dashboard.SecondFactor;

/// <summary>Replaces the recovery codes, and shows the new ones once.</summary>
internal sealed class RecoveryCodesModel(
    AdminDbContext db,
    Accounts accounts,
    CredentialCheck credentials,
    SecondFactors factors,
    Sessions sessions,
    AuditLog audit
) : SecondFactorPage(db, accounts, credentials)
{
    /// <summary>The new codes after they were saved; otherwise null.</summary>
    internal IReadOnlyList<string>? Codes { get; private set; }

    protected override bool IsAvailable => Account.HasSecondFactor;

    [WithoutTransaction]
    public async Task OnPostAsync(CancellationToken cancellationToken)
    {
        if (await TryChangeAsync(user => SaveAsync(user, cancellationToken)))
            ShowCodesOnce();
        else
            Codes = null;
    }

    private async Task<IdentityResult> SaveAsync(User user, CancellationToken cancellationToken)
    {
        audit.Add(HttpContext, AuditKind.UserChanged, AuditText.FromUser(user.Label), AuditPhrase.RecoveryCodesRenewed);
        await sessions.EndRecoveryAsync(User.Session(), cancellationToken);
        Codes = await factors.RenewRecoveryCodesAsync(user);
        return Codes is null ? Conflict() : IdentityResult.Success;
    }
}

using Admin.Application.SignIn;

namespace Admin.Api.Dashboard.SecondFactor;

/// <summary>Replaces the recovery codes, and shows the new ones once.</summary>
internal sealed class RecoveryCodesModel(CredentialOperations credentials, DeviceCookie devices) : SecondFactorPage(credentials, devices)
{
    /// <summary>The new codes after they were saved; otherwise null.</summary>
    internal IReadOnlyList<string>? Codes { get; private set; }

    protected override bool IsAvailable => State.CanRenewCodes;

    [WithoutTransaction]
    public async Task OnPostAsync(CancellationToken cancellationToken)
    {
        Codes = ModelState.Accept(await Credentials.RenewRecoveryCodesAsync(this.Actor, Proof, cancellationToken));
        if (Codes is not null)
            ShowCodesOnce();
    }
}

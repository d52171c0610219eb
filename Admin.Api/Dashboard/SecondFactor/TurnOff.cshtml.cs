using Admin.Application.SignIn;

namespace Admin.Api.Dashboard.SecondFactor;

internal sealed class TurnOffModel(CredentialOperations credentials, DeviceCookie devices) : SecondFactorPage(credentials, devices)
{
    protected override bool IsAvailable => State.CanTurnOff;

    [WithoutTransaction]
    public async Task<IActionResult> OnPostAsync(CancellationToken cancellationToken)
    {
        if (!ModelState.Accept(await Credentials.TurnOffSecondFactorAsync(this.Actor, Proof, cancellationToken)))
            return Page();

        TempData.Add(Flash.Done(T("Two-factor authentication is off. Your other sessions have ended.")));
        return RedirectToPage("/Account");
    }
}

using Admin.Api.Dashboard.SignIn;
using Admin.Application.SignIn;
using Admin.Data.Shop;

namespace Admin.Api.Dashboard.SecondFactor;

/// <summary>Sets up an authenticator app, or replaces the current one.</summary>
[AllowWithoutSecondFactor]
internal sealed class SetupModel(Sessions sessions, ShopStore shop, CredentialOperations credentials, DeviceCookie devices)
    : SecondFactorPage(credentials, devices)
{
    [FromQuery(Name = "next")]
    public string? Next { get; set; }

    /// <summary>A code of the new key, which shows that the app has it.</summary>
    [BindProperty]
    public string? Confirmation { get; set; }

    internal AppKey Key { get; private set; } = null!;

    /// <summary>The new codes after a successful setup; otherwise null.</summary>
    internal IReadOnlyList<string>? RecoveryCodes { get; private set; }

    internal bool IsRequired => User.NeedsSecondFactor();

    internal string Destination => IsRequired ? Addresses.OrRoot(Next) : Url.Page("/Account")!;

    protected override bool IsAvailable => State.CanSetUp;

    public async Task OnGetAsync(CancellationToken cancellationToken)
    {
        var key = await Credentials.OfferKeyAsync(User.Session(), cancellationToken);
        Key = new AppKey(key, (await shop.ReadAsync(cancellationToken)).Name, Account.Label, Request.Host.Host);
    }

    [WithoutTransaction]
    public async Task<IActionResult> OnPostAsync(CancellationToken cancellationToken)
    {
        // The browser sends the form again if the user reloads the page with the recovery codes.
        if (await sessions.FindOfferedKeyAsync(User.Session(), cancellationToken) is not { } key)
            return RedirectToPage("/Account");

        Key = new AppKey(key, (await shop.ReadAsync(cancellationToken)).Name, Account.Label, Request.Host.Host);
        RecoveryCodes = ModelState.Accept(await Credentials.SetUpSecondFactorAsync(this.Actor, Proof, Confirmation, cancellationToken));
        if (RecoveryCodes is not null)
            ShowCodesOnce();
        return Page();
    }
}

using Admin.Api.Dashboard.SignIn;
using Admin.Data.Shop;

namespace Admin.Api.Dashboard.SecondFactor;

/// <summary>Sets up an authenticator app, or replaces the current one.</summary>
[AllowWithoutSecondFactor]
internal sealed class SetupModel(
    AdminDbContext db,
    Accounts accounts,
    CredentialCheck credentials,
    UserManager<User> users,
    SecondFactors factors,
    Sessions sessions,
    ShopStore shop,
    AuditLog audit
) : SecondFactorPage(db, accounts, credentials)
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

    /// <summary>A user without a password signs in only with the provider, where the dashboard asks for no code.</summary>
    protected override bool IsAvailable => Account.PasswordHash is not null;

    public async Task OnGetAsync(CancellationToken cancellationToken)
    {
        var key = await sessions.KeepOfferedKeyAsync(User.Session(), users.GenerateNewAuthenticatorKey(), cancellationToken);
        Key = new AppKey(key, (await shop.ReadAsync(cancellationToken)).Name, Account.Label, Request.Host.Host);
    }

    [WithoutTransaction]
    public async Task<IActionResult> OnPostAsync(CancellationToken cancellationToken)
    {
        // The browser sends the form again if the user reloads the page with the recovery codes.
        if (await sessions.FindOfferedKeyAsync(User.Session(), cancellationToken) is not { } key)
            return RedirectToPage("/Account");

        Key = new AppKey(key, (await shop.ReadAsync(cancellationToken)).Name, Account.Label, Request.Host.Host);
        if (await TryChangeAsync(user => SaveAsync(user, cancellationToken)))
            ShowCodesOnce();
        else
            RecoveryCodes = null;
        return Page();
    }

    private async Task<IdentityResult> SaveAsync(User user, CancellationToken cancellationToken)
    {
        var change = user.HasSecondFactor ? AuditPhrase.SecondFactorReplaced : AuditPhrase.SecondFactorAdded;
        if (!await factors.TrySetKeyAsync(user, Key.Key, Confirmation ?? "", cancellationToken))
        {
            var message = T("This code doesn't match the key. Check that the clock of your device is right, and enter the current code.");
            return IdentityResult.Failed(new IdentityError { Code = nameof(Confirmation), Description = message });
        }

        audit.Add(HttpContext, AuditKind.UserChanged, AuditText.FromUser(user.Label), change);
        RecoveryCodes = await factors.RenewRecoveryCodesAsync(user);
        if (RecoveryCodes is null || !(await users.UpdateSecurityStampAsync(user)).Succeeded)
            return Conflict();

        await sessions.ConfirmOfferedKeyAsync(User.Session(), cancellationToken);
        await sessions.EndOthersAsync(User.Session(), user, cancellationToken);
        return IdentityResult.Success;
    }
}

using Microsoft.AspNetCore.RateLimiting;

namespace Admin.Api.Dashboard.SignIn;

/// <summary>
/// Opens a link that works once: the user chooses a password, or is signed in by the link on the AppHost's console. A link replaces only
/// the password, so a user with a second factor also enters a code.
/// </summary>
[AllowAnonymous]
[EnableRateLimiting(RateLimits.SignIns)]
internal sealed class WelcomeModel(
    AdminDbContext db,
    AccountLinks links,
    Accounts accounts,
    Sessions sessions,
    PasswordHashing passwords,
    PasswordSignIn signIn,
    CodePrompt codePrompt,
    CredentialCheck credentials,
    AuditLog audit
) : PageModel
{
    [BindProperty(SupportsGet = true)]
    public string? Key { get; set; }

    [BindProperty]
    public NewPassword New { get; set; } = new();

    [BindProperty]
    public string? Code { get; set; }

    internal AccountLink? Link { get; private set; }

    public async Task<IActionResult> OnGetAsync(CancellationToken cancellationToken)
    {
        if (Key is { Length: > 0 and < 100 })
            Link = await links.FindAsync(Key, cancellationToken);
        if (Link is null && User.Identity is { IsAuthenticated: true })
            return LocalRedirect(Addresses.Root);
        // Programs that show a preview of a link send HEAD requests, which must not use it.
        if (Link is not { Kind: AccountLinkKind.SignIn } || HttpMethods.IsHead(Request.Method))
            return Page();

        if (!await links.UseAsync(Link, cancellationToken))
        {
            Link = null;
            return Page();
        }

        if (Link.User!.HasSecondFactor)
            return LocalRedirect(await codePrompt.StartAsync(HttpContext, Link.User, Addresses.Root));

        await signIn.StartAsync(HttpContext, Link.User, SignInProof.Password, cancellationToken);
        return LocalRedirect(Addresses.Root);
    }

    [SafeToRepeat]
    public async Task<IActionResult> OnPostAsync(CancellationToken cancellationToken)
    {
        Link = Key is { Length: > 0 and < 100 } ? await links.FindAsync(Key, cancellationToken) : null;
        if (Link is not { Kind: AccountLinkKind.NewPassword } || !New.Check(ModelState))
            return Page();

        var hash = await passwords.HashAsync(New.Password!, cancellationToken);
        var link = Link;
        var (changed, proof) = (link.User!, SignInProof.Password);
        var result = changed.HasSecondFactor
            ? await credentials.ApplyWithCodeAsync(HttpContext, changed, Code, SaveAsync)
            : await accounts.ApplyAsync(SaveWithoutCodeAsync, cancellationToken);
        if (!ModelState.Accept(result))
        {
            Link = result.Errors.Any() ? Link : null;
            return Page();
        }

        await signIn.StartAsync(HttpContext, changed, proof, cancellationToken);
        return LocalRedirect(Addresses.Root);

        async Task<IdentityResult> SaveWithoutCodeAsync() =>
            await db.Users.SingleOrDefaultAsync(found => found.Id == link.UserId, cancellationToken) is { HasSecondFactor: false } user
                ? await SaveAsync(user, SignInProof.Password)
                : IdentityResult.Failed();

        async Task<IdentityResult> SaveAsync(User user, SignInProof kind)
        {
            // If the password is refused, the rollback restores the link and the code.
            if (!await links.UseAsync(link, cancellationToken))
                return IdentityResult.Failed();

            (changed, proof) = (user, kind);
            audit.Add(
                AuditKind.PasswordChanged,
                user.Label,
                ClientAddress.From(HttpContext),
                AuditText.FromUser(user.Label),
                AuditPhrase.WithLink
            );
            await sessions.EndAllAsync(user.Id, cancellationToken);
            return await accounts.SetPasswordAsync(user, New.Password!, hash);
        }
    }
}

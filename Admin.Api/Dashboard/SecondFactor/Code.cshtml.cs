using Admin.Api.Dashboard.SignIn;
using Admin.Application.SignIn;
using Microsoft.AspNetCore.RateLimiting;

namespace Admin.Api.Dashboard.SecondFactor;

/// <summary>The second step of a sign-in, after the password or the link on the AppHost's console.</summary>
[AllowAnonymous]
[EnableRateLimiting(RateLimits.SignIns)]
internal sealed class CodeModel(
    CodePrompt prompt,
    PendingSignIns pendingSignIns,
    CredentialCheck credentials,
    PasswordSignIn signIn,
    ProviderSignIn providerSignIn,
    IOptions<ProviderOptions> provider
) : PageModel
{
    [FromQuery(Name = "next")]
    public string? Next { get; set; }

    /// <summary>Whether the form asks for a recovery code. Both forms accept both kinds of codes.</summary>
    [FromQuery(Name = "recovery")]
    public bool Recovery { get; set; }

    [BindProperty]
    public string? Code { get; set; }

    internal User Account { get; private set; } = null!;

    internal string[] Command => ["remove-second-factor", Account.UserName ?? Account.Email!];

    public async Task<IActionResult> OnGetAsync() => await LoadAsync() is null ? StartAgain() : Page();

    [SafeToRepeat]
    public async Task<IActionResult> OnPostAsync(CancellationToken cancellationToken)
    {
        if (await LoadAsync() is not { } pending)
            return StartAgain();

        var proof = SignInProof.Password;
        var result = await credentials.ApplyWithCodeAsync(HttpContext, Account, Code, async (_, kind) =>
        {
            proof = kind;
            return await pendingSignIns.EndAsync(pending, cancellationToken) ? IdentityResult.Success : IdentityResult.Failed();
        });
        // After a refusal, the user types another code into an empty field.
        ModelState.Clear();
        if (!ModelState.Accept(result))
            return result.Errors.Any() ? Page() : StartAgain();

        CodePrompt.Clear(HttpContext);
        await signIn.StartAsync(HttpContext, Account, proof, cancellationToken);
        if (provider.Value.IsConfigured)
            await providerSignIn.ConnectAsync(HttpContext, pending.ConnectsProvider);
        return LocalRedirect(Addresses.OrRoot(Next));
    }

    private async Task<PendingSignIn?> LoadAsync()
    {
        var pending = await prompt.FindAsync(HttpContext);
        Account = pending?.User!;
        return pending;
    }

    private IActionResult StartAgain()
    {
        if (User.Identity is { IsAuthenticated: true })
            return LocalRedirect(Addresses.OrRoot(Next));

        TempData.Add(Flash.Warn(T("Your sign-in has expired. Start again.")));
        return RedirectToPage("/SignIn/Login", new { next = Next });
    }
}

using Admin.Api.Dashboard.SignIn;
using Admin.Application.SignIn;
using Microsoft.AspNetCore.RateLimiting;

namespace Admin.Api.Dashboard.SecondFactor;

/// <summary>The second step of a sign-in, after the password or the link on the AppHost's console.</summary>
[AllowAnonymous]
[EnableRateLimiting(RateLimits.SignIns)]
internal sealed class CodeModel(
    PendingSignIns pendingSignIns,
    SignInOperations signIn,
    BrowserSignIn browser,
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

    private string? PendingKey => Request.Cookies[BrowserSignIn.PendingCookie];

    public async Task<IActionResult> OnGetAsync() => await LoadAsync() is null ? StartAgain() : Page();

    [SafeToRepeat]
    public async Task<IActionResult> OnPostAsync(CancellationToken cancellationToken)
    {
        if (await LoadAsync() is not { } pending)
            return StartAgain();

        var result = await signIn.WithCodeAsync(browser.Describe(HttpContext), PendingKey!, Code, cancellationToken);
        // After a refusal, the user types another code into an empty field.
        ModelState.Clear();
        if (ModelState.Accept(result) is not { } ticket)
            return result.Errors.IsEmpty ? StartAgain() : Page();

        Response.Cookies.Delete(BrowserSignIn.PendingCookie);
        var next = await browser.StoreAsync(HttpContext, ticket, Addresses.OrRoot(Next));
        if (provider.Value.IsConfigured())
            await providerSignIn.ConnectAsync(HttpContext, pending.ConnectsProvider);
        return LocalRedirect(next);
    }

    private async Task<PendingSignIn?> LoadAsync()
    {
        var pending = PendingKey is { Length: > 0 } key ? await pendingSignIns.FindAsync(key, HttpContext.RequestAborted) : null;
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

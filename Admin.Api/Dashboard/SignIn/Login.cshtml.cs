using Admin.Application.SignIn;
using Microsoft.AspNetCore.RateLimiting;

namespace Admin.Api.Dashboard.SignIn;

[AllowAnonymous]
[EnableRateLimiting(RateLimits.SignIns)]
internal sealed class LoginModel(
    SignInOperations signIn,
    BrowserSignIn browser,
    ProviderSignIn providerSignIn,
    IOptions<ProviderOptions> provider,
    IOptions<SignInLimits> limits
) : PageModel
{
    [BindProperty(SupportsGet = true)]
    public string? Next { get; set; }

    [BindProperty]
    public string? Username { get; set; }

    [BindProperty]
    public string? Password { get; set; }

    /// <summary>Whether to connect the account with <see cref="PendingLogin"/>.</summary>
    [BindProperty]
    public bool Connect { get; set; }
    internal bool Ended { get; private set; }

    internal string? Provider => provider.Value.IsConfigured() ? provider.Value.GetDisplayName() : null;

    internal PendingLogin? PendingLogin => Provider is null ? null : providerSignIn.FindPending(HttpContext);

    private string Destination => Addresses.OrRoot(Next);

    public IActionResult OnGet(bool ended)
    {
        Ended = ended;
        return User.Identity is { IsAuthenticated: true } ? LocalRedirect(Destination) : Page();
    }

    /// <summary>Redirects to the provider. It is a link, because the security policy allows forms only for this site.</summary>
    public async Task<IActionResult> OnGetProviderAsync() =>
        Provider is not null && await providerSignIn.TryStartAsync(HttpContext, Destination)
            ? new EmptyResult()
            : RedirectToPage("/SignIn/Login", new { next = Next });

    [SafeToRepeat]
    public async Task<IActionResult> OnPostAsync(CancellationToken cancellationToken)
    {
        // The message is the same for every mistake, also for an empty field.
        ModelState.Clear();
        if (await signIn.WithPasswordAsync(browser.Describe(HttpContext), Username, Password, Connect, cancellationToken) is { } ticket)
        {
            var next = await browser.StoreAsync(HttpContext, ticket, Destination);
            if (Provider is not null && !ticket.NeedsCode)
                await providerSignIn.ConnectAsync(HttpContext, Connect);
            return LocalRedirect(next);
        }

        ModelState.AddModelError("", T("Wrong user name or password."));
        // The message is the same for every failure, so it reveals nothing about the account.
        ModelState.AddModelError("", CredentialCheck.DescribePause(limits.Value));
        return Page();
    }
}

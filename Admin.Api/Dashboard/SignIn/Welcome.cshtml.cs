using Admin.Application.SignIn;
using Microsoft.AspNetCore.RateLimiting;

namespace Admin.Api.Dashboard.SignIn;

/// <summary>
/// Opens a link that works once: the user chooses a password, or is signed in by the link on the AppHost's console. A link replaces only
/// the password, so a user with a second factor also enters a code.
/// </summary>
[AllowAnonymous]
[EnableRateLimiting(RateLimits.SignIns)]
internal sealed class WelcomeModel(AccountLinks links, SignInOperations signIn, BrowserSignIn browser) : PageModel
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
        await LoadAsync(cancellationToken);
        if (Link is null && User.Identity is { IsAuthenticated: true })
            return LocalRedirect(Addresses.Root);
        // Programs that show a preview of a link send HEAD requests, which must not use it.
        if (Link is not { Kind: AccountLinkKind.SignIn } || HttpMethods.IsHead(Request.Method))
            return Page();

        if (await signIn.WithLinkAsync(browser.Describe(HttpContext), Key!, cancellationToken) is { } ticket)
            return LocalRedirect(await browser.StoreAsync(HttpContext, ticket, Addresses.Root));

        Link = null;
        return Page();
    }

    [SafeToRepeat]
    public async Task<IActionResult> OnPostAsync(CancellationToken cancellationToken)
    {
        await LoadAsync(cancellationToken);
        if (Link is not { Kind: AccountLinkKind.NewPassword })
            return Page();

        var result = await signIn.WithNewPasswordAsync(browser.Describe(HttpContext), Key!, New, Code, cancellationToken);
        if (ModelState.Accept(result) is { } ticket)
            return LocalRedirect(await browser.StoreAsync(HttpContext, ticket, Addresses.Root));

        // Without an error, another request has used the link.
        if (result.Errors.IsEmpty)
            Link = null;
        return Page();
    }

    private async Task LoadAsync(CancellationToken cancellationToken) =>
        Link = Key is { Length: > 0 and < 100 } ? await links.FindAsync(Key, cancellationToken) : null;
}

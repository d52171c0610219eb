using Admin.Application.Mail;

namespace Admin.Api.Dashboard.Users;

/// <summary>Creates a link with which another user chooses a password: an invitation, or help after a forgotten password.</summary>
[Authorize(Policy = Permissions.ChangeUsers)]
internal sealed class LinkModel(AdminDbContext db, UserAccessOperations access, AccountLinks links, Mailer mailer) : AccountPage
{
    private const string NewKey = "link";

    /// <summary>The new link, which is shown once.</summary>
    internal string? Address => Key is null ? null : Url.PageLink("/SignIn/Welcome", values: new { key = Key });

    internal string? Key { get; private set; }

    internal bool CanSend => mailer.IsConfigured && Account.CanReceiveMail;

    /// <summary>Whether the account can use a link.</summary>
    internal bool CanSignIn => Account is { IsActive: true, IsStaff: true };

    public async Task<IActionResult> OnGetAsync([FromRoute] int id, CancellationToken cancellationToken)
    {
        if (await LoadOtherAsync(id, cancellationToken) is { } elsewhere)
            return elsewhere;

        // The account may have got more rights while the link was created, so only the page of this account shows it.
        if (TempData[NewKey] is string key && (await links.FindAsync(key, cancellationToken))?.UserId == id)
            Key = key;
        return Page();
    }

    public async Task<IActionResult> OnPostAsync([FromRoute] int id, CancellationToken cancellationToken)
    {
        if (await LoadOtherAsync(id, cancellationToken) is { } elsewhere)
            return elsewhere;

        return await access.CreateLinkAsync(this.Actor, id, cancellationToken) is { } key ? Show(this, id, key) : Page();
    }

    /// <summary>Sends a new link. If that fails, the page shows the link again, with the reason.</summary>
    [WithoutTransaction]
    public async Task<IActionResult> OnPostSendAsync([FromRoute] int id, string? key, CancellationToken cancellationToken)
    {
        if (await LoadOtherAsync(id, cancellationToken) is { } elsewhere)
            return elsewhere;
        if (key is null)
            return RedirectToPage(new { id });

        Key = key;
        var (isSent, failure) = await access.SendLinkAsync(this.Actor, id, key, Address!, User.DisplayName(), cancellationToken);
        if (failure is not null)
        {
            ModelState.AddModelError("", T("The link was not sent. {0} Copy it, and send it yourself.", failure.Reason));
            return Page();
        }

        if (!isSent)
            return RedirectToPage(new { id });

        TempData.Add(Flash.Done(T("The link was sent to {0}."), Account.Email));
        return RedirectToPage("/Users/Index");
    }

    /// <summary>Redirects to this page, which then shows a new link.</summary>
    internal static RedirectToPageResult Show(PageModel page, int id, string key)
    {
        page.TempData[NewKey] = key;
        return page.RedirectToPage("/Users/Link", new { id });
    }

    /// <summary>Users change their own password on another page, which asks for the current one.</summary>
    private async Task<IActionResult?> LoadOtherAsync(int id, CancellationToken cancellationToken) =>
        id == User.Id() ? RedirectToPage("/SignIn/Password") : await LoadAsync(db, id, cancellationToken);
}

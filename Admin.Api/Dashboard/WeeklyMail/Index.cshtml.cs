using Admin.Application.WeeklyMail;
using Admin.Data.Sending;
using Microsoft.AspNetCore.RateLimiting;

namespace Admin.Api.Dashboard.WeeklyMail;

/// <summary>Previews and sends the mail of the past seven days, and turns the weekly one on or off.</summary>
[Authorize(Policy = Permissions.ViewProducts)]
[EnableRateLimiting(RateLimits.SignIns)]
internal sealed class IndexModel(WeeklyMailOperations mail) : PageModel
{
    /// <summary>Only the user gets links to this host, so it may be the one that her browser has named.</summary>
    private string Dashboard => AbsoluteUrl.Create(Request, Request.PathBase + "/").TrimEnd('/');

    public async Task<IActionResult> OnGetAsync(CancellationToken cancellationToken)
    {
        SecurityHeaders.Allow(HttpContext, "style-src-attr 'unsafe-inline'");
        Response.Headers.CacheControl = "no-store";
        return Content(await mail.PreviewAsync(this.Actor, Dashboard, cancellationToken), "text/html; charset=utf-8");
    }

    public async Task<IActionResult> OnPostAsync(bool on, CancellationToken cancellationToken)
    {
        if (Dashboard.Length > WeeklySubscription.MaxAddressLength)
            return BadRequest();

        await (on ? mail.SubscribeAsync(this.Actor, Dashboard, cancellationToken) : mail.UnsubscribeAsync(this.Actor, cancellationToken));
        return Return(Flash.Done(on ? T("You get the mail on Mondays.") : T("You no longer get the weekly mail.")));
    }

    /// <param name="test">Whether to send only a sentence, which shows that mail arrives.</param>
    [WithoutTransaction]
    public async Task<IActionResult> OnPostSendAsync(bool test, CancellationToken cancellationToken)
    {
        var (recipient, failure) = await mail.SendNowAsync(this.Actor, Dashboard, test, cancellationToken);
        if (recipient is null)
            return Return(Flash.Warn(T("Nothing was sent yet.")));

        return Return(failure is null ? Flash.Done(T("The mail was sent to {0}."), recipient) : Flash.Fail(failure.Reason));
    }

    /// <summary>An error is at the top of the page, and a success is in view everywhere.</summary>
    private RedirectToPageResult Return(Flash flash)
    {
        TempData.Add(flash);
        return RedirectToPage("/Insights/Index", pageHandler: null, fragment: flash.Kind == Flash.Success ? "weekly-mail" : null);
    }
}

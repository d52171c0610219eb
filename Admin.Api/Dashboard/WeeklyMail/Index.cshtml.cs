using Admin.Application.Insights;
using Admin.Application.Mail;
using Admin.Application.WeeklyMail;
using Admin.Data.Insights;
using Admin.Data.Sending;
using Microsoft.AspNetCore.RateLimiting;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.WeeklyMail;

/// <summary>Previews and sends the mail of the past seven days, and turns the weekly one on or off.</summary>
[Authorize(Policy = Permissions.ViewProducts)]
[EnableRateLimiting(RateLimits.SignIns)]
internal sealed class IndexModel(
    AdminDbContext db,
    WeeklySubscriptions subscriptions,
    Mailer mailer,
    IOptions<StorefrontOptions> storefront,
    TimeProvider time
) : PageModel
{
    /// <summary>Only the user gets links to this host, so it may be the one that her browser has named.</summary>
    private string Dashboard => AbsoluteUrl.Create(Request, Request.PathBase + "/").TrimEnd('/');

    public async Task<IActionResult> OnGetAsync(CancellationToken cancellationToken)
    {
        SecurityHeaders.Allow(HttpContext, "style-src-attr 'unsafe-inline'");
        Response.Headers.CacheControl = "no-store";
        return Content((await CreateMailAsync(cancellationToken)).WriteHtml(), "text/html; charset=utf-8");
    }

    public async Task<IActionResult> OnPostAsync(bool on, CancellationToken cancellationToken)
    {
        if (Dashboard.Length > WeeklySubscription.MaxAddressLength)
            return BadRequest();

        var calendar = await ShopCalendar.ReadAsync(db, cancellationToken);
        await (
            on
                ? subscriptions.AddAsync(CreateSubscription(calendar), cancellationToken)
                : subscriptions.RemoveAsync(User.Id(), cancellationToken)
        );
        return Return(Flash.Done(on ? T("You get the mail on Mondays.") : T("You no longer get the weekly mail.")));
    }

    /// <param name="test">Whether to send only a sentence, which shows that mail arrives.</param>
    [WithoutTransaction]
    public async Task<IActionResult> OnPostSendAsync(bool test, CancellationToken cancellationToken)
    {
        var user = await db.Users.AsNoTracking().SingleAsync(row => row.Id == User.Id(), cancellationToken);
        if (!mailer.IsConfigured || !user.CanReceiveMail)
            return Return(Flash.Warn(T("Nothing was sent yet.")));

        var failure = test
            ? await mailer.TrySendAsync(user, T("Test mail"), T("The dashboard at {0} can send mail to you.", Dashboard))
            : await (await CreateMailAsync(cancellationToken)).TrySendAsync(mailer, user, () => Task.FromResult(true));
        return Return(failure is null ? Flash.Done(T("The mail was sent to {0}."), user.Email) : Flash.Fail(failure.Reason));
    }

    private WeeklySubscription CreateSubscription(ShopCalendar calendar) =>
        new()
        {
            UserId = User.Id(),
            Language = Language.Current.Code,
            Culture = PageCulture.Current.Name,
            Dashboard = Dashboard,
            DoneUntil = WeeklySubscription.GetLastWeek(calendar, time).To,
        };

    private async Task<ReportMail> CreateMailAsync(CancellationToken cancellationToken)
    {
        var today = (await ShopCalendar.ReadAsync(db, cancellationToken)).GetToday(time);
        var report = await WeeklyReport.ReadAsync(
            db,
            storefront.Value,
            DayRange.EndingOn(today, WeekInsights.Days),
            today,
            cancellationToken
        );
        return new ReportMail(report, Dashboard, (await subscriptions.FindAsync(User.Id(), cancellationToken))?.Key);
    }

    /// <summary>An error is at the top of the page, and a success is in view everywhere.</summary>
    private RedirectToPageResult Return(Flash flash)
    {
        TempData.Add(flash);
        return RedirectToPage("/Insights/Index", pageHandler: null, fragment: flash.Kind == Flash.Success ? "weekly-mail" : null);
    }
}

using Admin.Application.Mail;
using Admin.Data.Sending;

namespace Admin.Api.Dashboard.WeeklyMail;

/// <summary>What the signed-in user can do with the weekly mail.</summary>
internal sealed record WeeklyState(User? Account, bool IsOn, bool HasMailServer)
{
    internal bool CanSend => HasMailServer && Account is { CanReceiveMail: true };

    internal bool HasPlaceholderAddress => Account?.Email?.EndsWith("@localhost", StringComparison.OrdinalIgnoreCase) == true;
}

internal sealed class WeeklySwitch(AdminDbContext db, WeeklySubscriptions subscriptions, Mailer mailer) : ViewComponent
{
    public async Task<IViewComponentResult> InvokeAsync()
    {
        var id = UserClaimsPrincipal.Id();
        var account = await db.Users.AsNoTracking().SingleOrDefaultAsync(user => user.Id == id, HttpContext.RequestAborted);
        var isOn = await subscriptions.FindAsync(id, HttpContext.RequestAborted) is not null;
        return View("/Dashboard/WeeklyMail/_Switch.cshtml", new WeeklyState(account, isOn, mailer.IsConfigured));
    }
}

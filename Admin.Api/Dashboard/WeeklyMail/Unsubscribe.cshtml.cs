using Admin.Application.WeeklyMail;
using Admin.Data.Sending;

namespace Admin.Api.Dashboard.WeeklyMail;

/// <summary>
/// Ends a subscription by the key in its mails. A mail service posts here without cookies and expects no redirect (RFC 8058). Opening the
/// link changes nothing, because virus scanners open links too.
/// </summary>
[AllowAnonymous]
[IgnoreAntiforgeryToken]
internal sealed class UnsubscribeModel(WeeklySubscriptions subscriptions, WeeklyMailOperations mail) : PageModel
{
    internal bool IsKnown { get; private set; }

    internal bool HasEnded { get; private set; }

    public async Task OnGetAsync([FromQuery] string? key, CancellationToken cancellationToken) =>
        IsKnown = await subscriptions.HasKeyAsync(key, cancellationToken);

    [SafeToRepeat]
    public async Task OnPostAsync([FromQuery] string? key, CancellationToken cancellationToken) =>
        HasEnded = await mail.UnsubscribeByKeyAsync(key, cancellationToken);
}

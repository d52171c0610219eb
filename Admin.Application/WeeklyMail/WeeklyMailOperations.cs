using Admin.Application.Insights;
using Admin.Application.Mail;
using Admin.Data.Insights;
using Admin.Data.Sending;
using ProductPlatform.Catalogue;

namespace Admin.Application.WeeklyMail;

/// <summary>
/// Turns the actor's weekly mail on or off, and writes the mail of the past seven days in the current language. The parameter
/// <c>dashboard</c> is the scheme and host for the links in a mail.
/// </summary>
public sealed class WeeklyMailOperations(
    AdminDbContext db,
    WeeklySubscriptions subscriptions,
    Mailer mailer,
    IOptions<StorefrontOptions> storefront,
    TimeProvider time
)
{
    public async Task SubscribeAsync(Actor actor, string dashboard, CancellationToken cancellationToken)
    {
        actor.Require(Permissions.ViewProducts);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(dashboard.Length, WeeklySubscription.MaxAddressLength);
        var calendar = await ShopCalendar.ReadAsync(db, cancellationToken);
        var subscription = new WeeklySubscription
        {
            UserId = actor.Id,
            Language = Language.Current.Code,
            Culture = PageCulture.Current.Name,
            Dashboard = dashboard,
            DoneUntil = WeeklySubscription.GetLastWeek(calendar, time).To,
        };
        await subscriptions.AddAsync(subscription, cancellationToken);
    }

    public Task UnsubscribeAsync(Actor actor, CancellationToken cancellationToken) =>
        subscriptions.RemoveAsync(actor.Id, cancellationToken);

    /// <summary>Ends a subscription without a sign-in. The key from its mails authorizes that.</summary>
    /// <returns>False if no subscription has this key.</returns>
    public Task<bool> UnsubscribeByKeyAsync(string? key, CancellationToken cancellationToken) =>
        subscriptions.RemoveByKeyAsync(key, cancellationToken);

    /// <returns>An HTML document.</returns>
    public async Task<string> PreviewAsync(Actor actor, string dashboard, CancellationToken cancellationToken)
    {
        actor.Require(Permissions.ViewProducts);
        return (await CreateMailAsync(actor, dashboard, cancellationToken)).WriteHtml();
    }

    /// <param name="isTest">Whether to send only a sentence, which shows that mail arrives.</param>
    /// <returns>The recipient is null if there is no mail server, or if the actor has no address that gets mail.</returns>
    public async Task<(string? Recipient, MailFailure? Failure)> SendNowAsync(
        Actor actor,
        string dashboard,
        bool isTest,
        CancellationToken cancellationToken
    )
    {
        actor.Require(Permissions.ViewProducts);
        var user = await db.Users.AsNoTracking().SingleAsync(row => row.Id == actor.Id, cancellationToken);
        if (!mailer.IsConfigured || !user.CanReceiveMail)
            return (null, null);

        var failure = isTest
            ? await mailer.TrySendAsync(user, T("Test mail"), T("The dashboard at {0} can send mail to you.", dashboard))
            : await (await CreateMailAsync(actor, dashboard, cancellationToken)).TrySendAsync(mailer, user, () => Task.FromResult(true));
        return (user.Email, failure);
    }

    private async Task<ReportMail> CreateMailAsync(Actor actor, string dashboard, CancellationToken cancellationToken)
    {
        var today = (await ShopCalendar.ReadAsync(db, cancellationToken)).GetToday(time);
        var week = DayRange.EndingToday(today, WeekInsights.Days);
        var report = await WeeklyReport.ReadAsync(db, storefront.Value, week, today, cancellationToken);
        return new ReportMail(report, dashboard, (await subscriptions.FindAsync(actor.Id, cancellationToken))?.Key);
    }
}

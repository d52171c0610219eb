using Admin.Api.Mail;
using Admin.Data.Insights;
using Admin.Data.Sending;

namespace Admin.Api.Dashboard.WeeklyMail;

/// <summary>Sends the mails of the last week that are still due. It runs in Admin.Api, which has the mail server and the translations.</summary>
internal sealed partial class WeeklySender(
    IServiceScopeFactory scopes,
    Mailer mailer,
    IOptions<StorefrontOptions> storefront,
    IConfiguration settings,
    TimeProvider time,
    ILogger<WeeklySender> logger
) : BackgroundService
{
    /// <summary>Servers lock an account after frequent wrong passwords.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(15);

    /// <summary>A mail that has begun is finished, because a cancellation would leave its claim without it.</summary>
    internal async Task SendDueAsync(CancellationToken cancellationToken)
    {
        await using var scope = scopes.CreateAsyncScope();
        var db = scope.ServiceProvider.GetRequiredService<AdminDbContext>();
        var week = WeeklySubscription.GetLastWeek(time);
        var due =
            from subscription in db.WeeklySubscriptions
            where !subscription.IsHeld && subscription.DoneUntil < week.To
            join user in db.Users on subscription.UserId equals user.Id
            select Tuple.Create(subscription, user);
        foreach (var (subscription, user) in await due.AsNoTracking().ToListAsync(cancellationToken))
        {
            var claim = new WeekClaim(db, subscription, week.To);
            CultureInfo.CurrentUICulture = (Language.Find(subscription.Language) ?? Language.English).Culture;
            PageCulture.Current = ViewerCulture.Find(subscription.Culture) ?? CultureInfo.CurrentUICulture;
            var report = await WeeklyReport.ReadAsync(db, storefront.Value, week, DayRange.Today(time), cancellationToken);
            if (!report.HasActivity || !await MayReceiveAsync(db, user, cancellationToken))
            {
                await claim.TryTakeAsync();
                continue;
            }

            var dashboard = settings["Proxy:PublicAddress"] is { Length: > 0 } address ? address.TrimEnd('/') : subscription.Dashboard;
            var failure = await new ReportMail(report, dashboard, subscription.Key).TrySendAsync(mailer, user, claim.TryTakeAsync);
            if (failure is { MayHaveArrived: false, Fault: not MailFault.Recipient })
                await claim.ReturnAsync();
            if (failure is { Fault: MailFault.Unreachable or MailFault.Connection })
                return;
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (mailer.IsConfigured && !stoppingToken.IsCancellationRequested)
        {
            try
            {
                await SendDueAsync(stoppingToken);
            }
            catch (Exception exception)
            {
                // Catch everything: the next round finds the same mails. The health check reports an unavailable database.
                if (!stoppingToken.IsCancellationRequested && !DatabaseFailure.IsUnusable(exception))
                    Log.Failed(logger, exception);
            }

            await Task.Delay(Interval, time, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static async Task<bool> MayReceiveAsync(AdminDbContext db, User user, CancellationToken cancellationToken) =>
        user is { IsActive: true, IsStaff: true, CanReceiveMail: true }
        && (await UserRights.ReadAsync(db, user, cancellationToken)).Can(Permissions.ViewProducts);

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "The weekly mails were interrupted. The next attempt is in 15 minutes.")]
        internal static partial void Failed(ILogger logger, Exception failure);
    }
}

using Admin.Application.Mail;
using Admin.Data.Sending;
using Admin.Languages;
using Microsoft.Extensions.Configuration;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Jobs;

namespace Admin.Application.WeeklyMail;

/// <summary>Sends the mails of the last week that are still due. It runs in Admin.Api, which has the mail server and the translations.</summary>
internal sealed class WeeklySender(
    IServiceProvider services,
    Mailer mailer,
    IOptions<StorefrontOptions> storefront,
    IOptions<SendingOptions> sending,
    IConfiguration settings,
    TimeProvider time
) : PeriodicJob(services, "weekly-mail", firstRun: TimeSpan.Zero, Interval)
{
    /// <summary>Servers lock an account after frequent wrong passwords.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(15);

    /// <summary>A mail that has begun is finished, because a cancellation would leave its claim without it.</summary>
    protected override async Task<int> RunAsync(IServiceProvider scope, CancellationToken cancellationToken)
    {
        if (!mailer.IsConfigured || sending.Value.IsHeld())
            return 0;

        var db = scope.GetRequiredService<AdminDbContext>();
        var calendar = await ShopCalendar.ReadAsync(db, cancellationToken);
        var week = WeeklySubscription.GetLastWeek(calendar, time);
        var due = await scope.GetRequiredService<WeeklySubscriptions>().ListDueAsync(week.To, cancellationToken);
        foreach (var (subscription, user) in due)
        {
            var claim = new WeekClaim(db, subscription, week.To);
            CultureInfo.CurrentUICulture = (Language.Find(subscription.Language) ?? Language.English).Culture;
            PageCulture.Current = Cultures.Find(subscription.Culture) ?? CultureInfo.CurrentUICulture;
            var report = await WeeklyReport.ReadAsync(db, storefront.Value, week, calendar.GetToday(time), cancellationToken);
            if (!report.HasActivity || !await MayReceiveAsync(db, user, cancellationToken))
            {
                await claim.TryTakeAsync();
                continue;
            }

            var dashboard = settings["Proxy:PublicAddress"] is { Length: > 0 } address ? address.TrimEnd('/') : subscription.Dashboard;
            var failure = await new ReportMail(report, dashboard, subscription.Key).TrySendAsync(mailer, user, claim.TryTakeAsync);
            if (failure is { CanBeRepeated: true })
                await claim.ReturnAsync();
            if (failure is { AffectsAllMails: true })
                break;
        }

        return due.Count;
    }

    private static async Task<bool> MayReceiveAsync(AdminDbContext db, User user, CancellationToken cancellationToken) =>
        user is { IsActive: true, IsStaff: true, CanReceiveMail: true }
        && (await UserRights.ReadAsync(db, user, cancellationToken)).Can(Permissions.ViewProducts);
}

public static class WeeklyMailExtensions
{
    public static void AddWeeklyMail(this IHostApplicationBuilder builder)
    {
        builder.AddSettings<SendingOptions>(SendingOptions.SectionName);
        builder.Services.AddScoped<WeeklySubscriptions>();
        builder.Services.AddScoped<WeeklyMailOperations>();
        builder.Services.AddHostedService<WeeklySender>();
    }
}

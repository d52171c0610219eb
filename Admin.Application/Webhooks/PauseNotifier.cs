using Admin.Application.Mail;
using Admin.Data.Sending;
using Admin.Data.Webhooks;
using Microsoft.Extensions.Configuration;
using ProductPlatform.Database.Jobs;

namespace Admin.Application.Webhooks;

/// <summary>Mails the administrators when failures have paused an endpoint. It runs in Admin.Api, which has the mail server.</summary>
internal sealed class PauseNotifier(IServiceProvider services, Mailer mailer, IConfiguration settings)
    : PeriodicJob(services, "webhook-pauses", firstRun: TimeSpan.Zero, Interval)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(30);

    /// <summary>Servers lock an account after frequent wrong passwords.</summary>
    private static readonly TimeSpan IntervalAfterFailure = TimeSpan.FromMinutes(15);

    private bool _hasFailed;

    protected override TimeSpan GetPause(int items) => _hasFailed ? IntervalAfterFailure : Interval;

    protected override async Task<int> RunAsync(IServiceProvider scope, CancellationToken cancellationToken)
    {
        _hasFailed = false;
        if (!mailer.IsConfigured)
            return 0;

        var store = scope.GetRequiredService<WebhookStore>();
        var paused = await store.ListUnreportedPausesAsync(cancellationToken);
        foreach (var webhook in paused.TakeWhile(_ => !_hasFailed))
        {
            // Everything is read before the claim, so that a failure of the database can't lose the mail.
            var mails = await WriteMailsAsync(scope, webhook, cancellationToken);
            if (!await store.SetPauseMailDueAsync(webhook, isDue: false))
                continue;

            _hasFailed = !await TrySendAsync(mails);
            if (_hasFailed)
                await store.SetPauseMailDueAsync(webhook, isDue: true);
        }

        return paused.Count;
    }

    /// <returns>False if no administrator has got the mail, and a later attempt can succeed.</returns>
    private async Task<bool> TrySendAsync(List<PauseMail> mails)
    {
        List<MailFailure?> outcomes = [];
        foreach (var mail in mails)
        {
            outcomes.Add(await mailer.TrySendAsync(mail.User, mail.Subject, mail.Text));
            if (outcomes[^1] is { AffectsAllMails: true })
                break;
        }

        return outcomes.Exists(failure => failure is null or { MayHaveArrived: true })
            || !outcomes.Exists(failure => failure is { CanBeRepeated: true });
    }

    private async Task<List<PauseMail>> WriteMailsAsync(IServiceProvider scope, Webhook webhook, CancellationToken cancellationToken)
    {
        var db = scope.GetRequiredService<AdminDbContext>();
        var store = scope.GetRequiredService<WebhookStore>();
        var shop = (await StoredShop.ReadAsync(db, cancellationToken)).Identity;
        var failure = await store.FindLastFailureAsync(webhook, cancellationToken);
        var backlog = await store.ReadBacklogAsync(webhook, cancellationToken);
        List<PauseMail> mails = [];
        foreach (var user in await db.Users.AsNoTracking().Where(user => user.IsActive && user.IsStaff).ToListAsync(cancellationToken))
        {
            if (!user.CanReceiveMail || !(await UserRights.ReadAsync(db, user, cancellationToken)).Can(Permissions.ChangeWebhooks))
                continue;

            // Only a subscription of the weekly mail records the language of a user.
            var subscription = await scope.GetRequiredService<WeeklySubscriptions>().FindAsync(user.Id, cancellationToken);
            CultureInfo.CurrentUICulture = (Language.Find(subscription?.Language ?? shop.Language) ?? Language.English).Culture;
            var dashboard = settings["Proxy:PublicAddress"] is { Length: > 0 } address ? address.TrimEnd('/') : subscription?.Dashboard;
            string?[] paragraphs =
            [
                T("The webhook to {0} has failed and is paused.", webhook.Host),
                failure is null ? null : $"{failure.GetName()}: {failure.Describe()}",
                $"{T("Waiting events")}: {backlog.Events}",
                T("Waiting events expire with the product history. The receiver is then told to read all products again."),
                T("In the dashboard, open the webhook to see the receiver’s answer. You can resume it, or skip the event."),
                dashboard is null ? null : $"{dashboard}/admin/webhooks/{webhook.Id}",
            ];
            mails.Add(new(user, T("{0}: a webhook is paused", shop.Name), string.Join("\n\n", paragraphs.OfType<string>()) + "\n"));
        }

        return mails;
    }

    private sealed record PauseMail(User User, string Subject, string Text);
}

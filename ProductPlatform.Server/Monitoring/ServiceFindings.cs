using ProductPlatform.Processes.CommandLine;
using ProductPlatform.Server.Platform;

namespace ProductPlatform.Server.Monitoring;

/// <summary>The lines of <c>status</c> about what the four services report.</summary>
internal static class ServiceFindings
{
    /// <summary>A service remembers a refused mail until it sends another one, so a test mail alone doesn't end the failure.</summary>
    public static readonly Remedy MailRemedy = Remedy.Restart.After("Correct any cause that 'sudo productplatform test-mail' names");

    /// <param name="causes">The lines about what the services need. A problem among them must be solved first.</param>
    public static Finding Describe(List<HealthFailure> failures, params Finding[] causes)
    {
        const string subject = "Services";
        var shown = failures
            .Where(failure => !failure.IsAboutData)
            .OrderByDescending(failure => failure.IsOutage)
            .DistinctBy(failure => failure.Service)
            .ToList();
        if (shown is not [var worst, ..])
            return Finding.Ok(subject, "all four are healthy");

        var remedy = Array.Find(causes, cause => cause.Alert is not null)?.Remedy ?? FindRemedy(worst);
        return Finding.Problem(subject, $"{string.Join("; ", shown)}.", worst.IsOutage ? Alert.Outage : Alert.Degraded, remedy);
    }

    /// <summary>Both of Admin's services report the same result, so it gets one line.</summary>
    public static IEnumerable<Finding> DescribeData(List<HealthFailure> failures)
    {
        if (failures.Find(failure => failure.IsAboutData) is not { } found)
            return [];

        // A correction can delete data, so only the comparison names one, together with its effects.
        var remedy = found.Description.Contains(PrintedCommands.ServerPrefix, StringComparison.Ordinal)
            ? Remedy.Status.After("Then wait two minutes for the next comparison")
            : Remedy.Restart.For("If the next comparisons don't end this within five minutes");
        return [Finding.Problem("Data", $"{found.Check} {found.Description}.", Alert.Degraded, remedy)];
    }

    /// <param name="sending">Null if Admin.Worker hasn't answered.</param>
    public static IEnumerable<Finding> DescribeSending(SendingState? sending)
    {
        const string subject = "Webhooks";
        if (sending is { IsHeld: true })
        {
            var resume = new Remedy("sudo productplatform admin-worker resume-sending").For("If this is the real shop");
            return [Finding.Note(subject, "Webhooks and weekly mails are off since a restore.", resume)];
        }

        var check = Remedy.Status.After("Resume or delete each under Webhooks in the dashboard");
        return sending is { PausedWebhooks: > 0 and var count } ? [Finding.Note(subject, $"Paused: {count}.", check)] : [];
    }

    private static Remedy FindRemedy(HealthFailure failure)
    {
        var readLog = $"Remove the cause that 'sudo productplatform logs {failure.Service.Name}' names";
        return failure.Check switch
        {
            "mail" => MailRemedy,
            "database" or "pictures" => Remedy.Restart.After($"{readLog}, such as a full disk"),
            "delivery" => Remedy.Status.After($"{readLog}, such as a transaction that holds a lock"),
            "messaging" when Says("blocked") => Remedy.Status.After("Give RabbitMQ more free memory or disk space"),
            "queues" when Says("other arguments") => Remedy.Repair.After("Delete those queues in RabbitMQ when they are empty"),
            "messaging" or "queues" or "outbox" => Remedy.Repair,
            _ => Remedy.Restart,
        };

        bool Says(string words) => failure.Description.Contains(words, StringComparison.Ordinal);
    }
}

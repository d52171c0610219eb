using ProductPlatform.Mail;
using ProductPlatform.Server.Platform;

namespace ProductPlatform.Server.Monitoring;

/// <summary>The line of <c>status</c> about the mails that report problems.</summary>
internal static class AlertStatus
{
    public const string Subject = "Alerts";

    /// <param name="failure">The failure of the last alert; null if it was sent.</param>
    /// <param name="failures">The failures of the services, which use the same mail server.</param>
    public static Finding Describe(SettingsFile settings, string email, MailFailure? failure, List<HealthFailure> failures)
    {
        if (settings.FindMistake<SmtpOptions>(SmtpOptions.SectionName) is { } mistake)
            return Finding.Problem(Subject, mistake, Alert.Degraded, Remedy.Restart.For("Afterward"));
        if (!ServerMail.Read(settings).IsConfigured())
        {
            var setup = Remedy.Restart.After($"For a mail about each problem, set Smtp__Host in {Paths.Settings}");
            return Finding.Note(Subject, "off.", setup);
        }

        if (failure is not null)
        {
            var test = new Remedy("sudo productplatform test-mail").For("Afterward");
            return Finding.Problem(Subject, $"The mail to {email} has failed: {failure.Reason}", Alert.Degraded, test);
        }

        if (failures.Exists(found => found.Check == "mail"))
            return Finding.Problem(Subject, "The mail server takes no mail.", Alert.Degraded, ServiceFindings.MailRemedy);
        return WorkingSettings.DifferFrom(settings, "Smtp__")
            ? Finding.Note(Subject, "The mail server has changed.", Remedy.Restart.After("Try it with 'sudo productplatform test-mail'"))
            : Finding.Ok(Subject, $"by mail to {email}");
    }
}

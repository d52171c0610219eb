using ProductPlatform.Server.Backups;
using ProductPlatform.Server.Monitoring;
using ProductPlatform.Server.Servers;
using ProductPlatform.Server.Settings;

namespace ProductPlatform.UnitTests.OneServer;

/// <summary>Tests what counts as a problem of a server, and when the check that runs every minute sends a mail.</summary>
public sealed class AlertTests
{
    private static readonly DateTimeOffset Start = new(2026, 12, 1, 3, 0, 0, TimeSpan.Zero);

    [Fact]
    public void Lasting_bad_health_sends_one_mail_after_five_minutes() => Assert.Equal([15], Run(Alert.Outage, minute => minute >= 10));

    [Fact]
    public void Short_failures_send_no_mail() => Assert.Empty(Run(Alert.Outage, minute => minute % 10 < 4));

    [Fact]
    public void A_service_that_keeps_crashing_sends_one_mail() => Assert.Equal([6], Run(Alert.Outage, minute => minute % 3 == 0));

    [Fact]
    public void A_lasting_problem_does_not_hide_an_outage_and_an_outage_hides_its_effects()
    {
        var state = AlertState.Empty.Observe([Alert.Certificate], Start).MarkSent([Alert.Certificate]);

        var later = Start.AddMinutes(1);
        Assert.Equal([Alert.Outage], state.Observe([Alert.Certificate, Alert.Degraded, Alert.Outage], later).FindDue(TimeSpan.Zero, later));
    }

    [Theory]
    [InlineData(90, 8, false)]
    [InlineData(90, 6, true)]
    [InlineData(6, 2, false)]
    [InlineData(6, 0.5, true)]
    public void A_certificate_is_overdue_in_relation_to_its_lifetime(double days, double left, bool isOverdue) =>
        Assert.Equal(isOverdue, new Validity(Start, Start.AddDays(days)).IsOverdue(Start.AddDays(days - left)));

    [Fact]
    public void A_problem_that_comes_and_goes_sends_one_mail() => Assert.Equal([0], Run(Alert.Disk, minute => minute % 30 == 0));

    [Fact]
    public void A_problem_that_returns_after_an_hour_is_a_new_one() =>
        Assert.Equal([0, 200], Run(Alert.Backup, minute => minute is < 100 or >= 200));

    [Fact]
    public void A_failed_mail_is_repeated_every_quarter_of_an_hour_until_it_is_sent() =>
        Assert.Equal([0, 15, 30], Run(Alert.Backup, _ => true, mailWorksFrom: 20));

    [Theory]
    [InlineData(8, 0.9, true)]
    [InlineData(40, 3.9, true)]
    [InlineData(40, 4.1, false)]
    [InlineData(1000, 11, false)]
    public void A_disk_is_nearly_full_in_relation_to_its_size(double size, double free, bool isProblem) =>
        Assert.Equal(isProblem, StatusReport.DescribeDisk("/", (long)(free * (1 << 30)), (long)(size * (1 << 30))).Alert is not null);

    [Theory]
    [InlineData(30, null, false)]
    [InlineData(37, null, true)]
    [InlineData(null, null, true)]
    [InlineData(1, "The copy has failed.", true)]
    public void A_backup_is_a_problem_if_it_is_old_missing_or_has_failed(int? hours, string? problem, bool isProblem)
    {
        var status = new BackupStatus(hours is { } age ? Start.AddHours(-age) : null, problem);

        Assert.Equal(isProblem, StatusReport.DescribeBackup(status, new ServerOptions(), Start).Alert is not null);
    }

    /// <summary>Runs the checks of a day, and returns the minutes in which a mail is attempted.</summary>
    private static List<int> Run(Alert alert, Func<int, bool> isFound, int mailWorksFrom = 0)
    {
        List<int> attempts = [];
        var state = AlertState.Empty;
        for (var minute = 0; minute < 24 * 60; minute++)
        {
            var now = Start.AddMinutes(minute);
            state = state.Observe(isFound(minute) ? [alert] : [], now);
            if (state.FindDue(new ServerOptions().AlertAfter, now) is not [_, ..] due)
                continue;

            attempts.Add(minute);
            state = minute >= mailWorksFrom ? state.MarkSent(due) : state with { Failure = new MailFailure(now, "refused") };
        }

        return attempts;
    }
}

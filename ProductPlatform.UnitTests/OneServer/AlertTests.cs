using ProductPlatform.Server.Backups;
using ProductPlatform.Server.Installing;
using ProductPlatform.Server.Monitoring;
using ProductPlatform.Server.OffSite;
using ProductPlatform.Server.Servers;
using ProductPlatform.Server.Settings;

namespace ProductPlatform.UnitTests.OneServer;

/// <summary>Tests what counts as a problem of a server, and when the check that runs every minute sends a mail.</summary>
public sealed class AlertTests
{
    private static readonly DateTimeOffset Start = new(2026, 12, 1, 3, 0, 0, TimeSpan.Zero);
    private static readonly OffSiteSettings Copies = new(new OffSiteKeys("/mnt/copies", "password", new Dictionary<string, string>()));

    [Fact]
    public void Lasting_bad_health_sends_one_mail_after_five_minutes() => Assert.Equal([15], Run(Alert.Outage, minute => minute >= 10));

    [Fact]
    public void A_lasting_problem_is_mailed_again_each_week() =>
        Assert.Equal([0, 7 * 24 * 60, 14 * 24 * 60], Run(Alert.Copy, _ => true, days: 20));

    [Fact]
    public void Short_failures_send_no_mail() => Assert.Empty(Run(Alert.Outage, minute => minute % 10 < 4));

    [Fact]
    public void A_service_that_keeps_crashing_sends_one_mail() => Assert.Equal([6], Run(Alert.Outage, minute => minute % 3 == 0));

    [Fact]
    public void A_lasting_problem_does_not_hide_an_outage_and_an_outage_hides_its_effects()
    {
        var state = AlertState.Empty.Observe([Alert.Certificate], Start).MarkSent([Alert.Certificate], Start);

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

        Assert.Equal(isProblem, BackupFindings.DescribeBackup(status, new ServerOptions(), Start).Alert is not null);
    }

    [Theory]
    [InlineData(null, false)]
    [InlineData("The disk is full.", true)]
    public void The_first_backup_of_a_running_installation_is_a_problem_only_if_it_has_failed(string? problem, bool isProblem)
    {
        var finding = BackupFindings.DescribeBackup(new BackupStatus(null, problem), new ServerOptions(), Start, isInstalling: true);

        Assert.Equal(isProblem, finding.Alert is not null);
    }

    [Theory]
    [InlineData("", "set Smtp__Host and Server__HeartbeatUrl in /etc/productplatform.env")]
    [InlineData("Smtp__Host=mail.example", "set Server__HeartbeatUrl in /etc/productplatform.env")]
    [InlineData(
        "Smtp__Host=mail.example\nServer__HeartbeatUrl=https://monitor.example",
        "by mail to me@shop.example, and with a heartbeat"
    )]
    public void An_installation_asks_only_for_the_missing_settings_of_alerts(string settings, string expected) =>
        Assert.Equal(expected, Installer.DescribeAlerts(new SettingsFile(settings), "me@shop.example"));

    [Theory]
    [InlineData(30, 6, null, "ok")]
    [InlineData(37, 6, null, "PROBLEM")]
    [InlineData(null, null, null, "PROBLEM")]
    [InlineData(1, 22, null, "PROBLEM")]
    [InlineData(1, 6, "The bucket is full.", "PROBLEM")]
    public void A_copy_is_a_problem_if_it_is_old_unchecked_or_has_failed(int? hours, int? checkDays, string? problem, string level)
    {
        var status = new OffSiteStatus
        {
            LastCopy = Start - (hours * TimeSpan.FromHours(1)),
            LastCheck = Start - (checkDays * TimeSpan.FromDays(1)),
            Problem = problem,
        };

        Assert.StartsWith(level, BackupFindings.DescribeCopy(Copies, status, new(), Start).ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Damaged_copies_stay_a_problem_after_a_further_copy() =>
        Assert.Equal(Alert.Copy, BackupFindings.DescribeCopy(Copies, new() { LastCopy = Start, IsDamaged = true }, new(), Start).Alert);

    [Fact]
    public void A_failed_check_of_the_copies_is_reported_with_its_reason()
    {
        var status = new OffSiteStatus { IsDamaged = true, Problem = "(restic: pack 6d03a1f2 does not exist)" };

        Assert.Contains(status.Problem, BackupFindings.DescribeCopy(Copies, status, new(), Start).ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_server_without_a_copy_in_another_place_gets_a_note_and_no_problem()
    {
        var recent = new OffSiteStatus { LastCopy = Start };
        Finding[] findings =
        [
            BackupFindings.DescribeCopy(settings: null, new(), new(), Start),
            BackupFindings.DescribeCopy(settings: null, new(), new() { CopyCommand = "rsync" }, Start),
            BackupFindings.DescribeCopy(Copies with { WaitsFor = "shop.example" }, new(), new(), Start),
            BackupFindings.DescribeCopy(Copies with { IsOnSameDisk = true }, recent, new(), Start),
        ];

        Assert.All(findings, finding => Assert.Equal((true, null), (finding.IsNote, finding.Alert)));
    }

    /// <summary>Runs the checks of some days, and returns the minutes in which a mail is attempted.</summary>
    private static List<int> Run(Alert alert, Func<int, bool> isFound, int mailWorksFrom = 0, int days = 1)
    {
        List<int> attempts = [];
        var state = AlertState.Empty;
        for (var minute = 0; minute < days * 24 * 60; minute++)
        {
            var now = Start.AddMinutes(minute);
            state = state.Observe(isFound(minute) ? [alert] : [], now);
            if (state.FindDue(new ServerOptions().AlertAfter, now) is not [_, ..] due)
                continue;

            attempts.Add(minute);
            state = minute >= mailWorksFrom ? state.MarkSent(due, now) : state with { Failure = new MailFailure(now, "refused") };
        }

        return attempts;
    }
}

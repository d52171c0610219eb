using ProductPlatform.Operations;
using ProductPlatform.Operations.Backups;
using ProductPlatform.Server;
using ProductPlatform.Server.Backups;
using ProductPlatform.Server.Machine;
using ProductPlatform.Server.Monitoring;
using ProductPlatform.Server.OffSite;
using ProductPlatform.Server.Platform;
using ProductPlatform.Server.Recovery;
using ProductPlatform.Server.Settings;

namespace ProductPlatform.UnitTests.OneServer;

/// <summary>Tests that each warning of <c>status</c> ends with the command that helps.</summary>
public sealed class RemedyTests : IDisposable
{
    private const string Email = "me@shop.example";

    private static readonly DateTimeOffset Now = new(2026, 12, 1, 3, 0, 0, TimeSpan.Zero);
    private static readonly OffSiteSettings Copies = new(new OffSiteKeys("/mnt/copies", "password", new Dictionary<string, string>()));
    private static readonly Site Caddy = new("shop.example", "admin.shop.example", Email, WebServer.Caddy);
    private static readonly SettingsFile Mail = new("Smtp__Host=mail.example\nSmtp__From=shop@shop.example");

    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    [Theory]
    [InlineData("/health", "does not answer", "restart")]
    [InlineData("mail", "is degraded (takes no mail)", "restart")]
    [InlineData("pictures", "is degraded (no room for pictures)", "restart")]
    [InlineData("messaging", "is degraded (disconnected)", "repair")]
    [InlineData("messaging", "is degraded (blocked by the broker)", "status")]
    [InlineData("outbox", "is degraded (3 messages were returned)", "repair")]
    [InlineData("delivery", "is degraded (a message waits)", "status")]
    public void A_failed_health_check_names_its_command(string check, string description, string command) =>
        AssertEndsWith(command, ServiceFindings.Describe([new(Service.AdminApi, check, description, IsOutage: false)]));

    [Fact]
    public void Services_that_fail_because_of_the_database_name_the_remedy_of_the_database()
    {
        var remedy = new DatabaseCondition(DatabaseState.Empty).FindRemedy(new SettingsFile(""), "/backups/last");
        var servers = Finding.Problem("Servers", "The tables are lost.", Alert.Outage, remedy);

        var services = ServiceFindings.Describe([new(Service.MainApi, "database", "is unhealthy", IsOutage: true)], servers);

        AssertEndsWith("restore /backups/last --replace", services);
    }

    [Fact]
    public void An_outage_is_not_hidden_by_a_lesser_failure()
    {
        var services = ServiceFindings.Describe([
            new(Service.AdminApi, "outbox", "is degraded", IsOutage: false),
            new(Service.MainWorker, "/health", "does not answer", IsOutage: true),
        ]);

        Assert.Equal(Alert.Outage, services.Alert);
        AssertEndsWith("restart", services);
    }

    [Fact]
    public void Each_state_of_the_copies_names_its_command()
    {
        const string set = "copies set <repository>";
        var recent = new OffSiteStatus { LastCopy = Now };

        AssertEndsWith(set, BackupFindings.DescribeCopy(settings: null, new(), new(), Now));
        AssertEndsWith("backup", BackupFindings.DescribeCopy(settings: null, new(), new() { CopyCommand = "rsync" }, Now));
        AssertEndsWith("backup", BackupFindings.DescribeCopy(Copies with { WaitsFor = "shop.example" }, new(), new(), Now));
        AssertEndsWith("backup", BackupFindings.DescribeCopy(Copies, recent with { Problem = "It is full." }, new(), Now));
        AssertEndsWith(set, BackupFindings.DescribeCopy(Copies, recent with { IsDamaged = true }, new(), Now));
        AssertEndsWith(set, BackupFindings.DescribeCopy(Copies with { IsOnSameDisk = true }, recent, new(), Now));
    }

    [Fact]
    public void Each_state_of_the_alerts_names_its_command()
    {
        HealthFailure refusal = new(Service.AdminApi, "mail", "is degraded", IsOutage: false);

        AssertEndsWith("restart", AlertStatus.Describe(new SettingsFile(""), Email, failure: null, []));
        AssertEndsWith("restart", AlertStatus.Describe(new SettingsFile("Smtp__Port=many"), Email, failure: null, []));
        AssertEndsWith("restart", AlertStatus.Describe(Mail, Email, failure: null, [refusal]));
        AssertEndsWith("test-mail", AlertStatus.Describe(Mail, Email, new MailFailure(Now, "Check Smtp__Host."), []));
        AssertEndsWith("watch", Heartbeat.DescribeFailure("status 404"));
    }

    [Fact]
    public void A_certificate_names_the_command_for_its_web_server()
    {
        var apache = Caddy with { WebServer = WebServer.Apache };

        Assert.Equal("sudo systemctl restart caddy", CertificateStatus.DescribeMissing(Caddy, Caddy.Host).Remedy?.Command);
        Assert.Equal("sudo systemctl reload apache2", CertificateStatus.DescribeOverdue(apache, apache.Host, Now).Remedy?.Command);
        AssertEndsWith($"install shop.example --email {Email}", CertificateStatus.DescribeMissing(apache, apache.AdminHost));
    }

    [Fact]
    public void The_other_warnings_name_their_commands()
    {
        var today = DateOnly.FromDateTime(Now.UtcDateTime);
        HealthFailure stall = new(Service.AdminApi, "consistency", "is degraded (Admin and Main aren't compared.)", IsOutage: false);

        AssertEndsWith("status", StatusReport.DescribeDisk("/", free: 0, size: 1L << 35));
        AssertEndsWith("status", ShopFindings.DescribePhotos(inventory: null, [], "/pictures"));
        AssertEndsWith("repair", ShopFindings.DescribePhotos(new Inventory(1, 0, [new("a", "product 1")]), [], "/pictures"));
        AssertEndsWith("restart", ServiceFindings.DescribeData([stall]).Single());
        AssertEndsWith("status", ServiceFindings.DescribeSending(new(IsHeld: false, PausedWebhooks: 2)).Single());
        AssertEndsWith("upgrade <archive>", UpdateStatus.DescribeBuild(today.AddDays(-90), "11.0.1", today));
        Assert.EndsWith(
            "run: sudo productplatform admin-worker resume-sending",
            ServiceFindings.DescribeSending(new(IsHeld: true, PausedWebhooks: 0)).Single().Text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_stored_failure_keeps_its_remedy_until_another_outcome_replaces_it()
    {
        var failure = new RemedyException("The dump has failed.", new string('x', 1000), Remedy.Repair.After("Start the server"));
        File.WriteAllText(_file, Files.ToJson(new BackupStatus(Now, Problem: null).After(failure)));

        var stored = Files.ReadJson<BackupStatus>(_file)!;

        Assert.Equal(failure.Remedy, DescribeBackup(stored).Remedy);
        AssertEndsWith("backup", DescribeBackup(stored.After(new IOException("The disk is full."))));
        Assert.Null(DescribeBackup(stored.After(Backup.Name("backups", Now), lacksPhotos: false)).Remedy);
    }

    [Fact]
    public void A_failure_that_an_earlier_release_has_stored_names_the_backup()
    {
        File.WriteAllText(_file, """{ "lastGood": "2026-11-30T03:00:00+00:00", "problem": "The disk is full." }""");

        AssertEndsWith("backup", DescribeBackup(Files.ReadJson<BackupStatus>(_file)!));
    }

    private static Finding DescribeBackup(BackupStatus status) => BackupFindings.DescribeBackup(status, new ServerOptions(), Now);

    /// <summary>Also checks that the command line accepts the arguments.</summary>
    private static void AssertEndsWith(string arguments, Finding finding)
    {
        Assert.Matches("^(PROBLEM|note) ", finding.ToString());
        Assert.EndsWith($"un: sudo productplatform {arguments}", finding.ToString(), StringComparison.Ordinal);
        Assert.Empty(ServerCommands.Create().Parse(arguments).Errors);
    }
}

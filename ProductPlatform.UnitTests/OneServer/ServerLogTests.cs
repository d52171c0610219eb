using ProductPlatform.Server.Recovery;
using ProductPlatform.Server.Servers;

namespace ProductPlatform.UnitTests.OneServer;

/// <summary>Tests the causes that are read from logs. The lines are shortened ones of MariaDB 10.11, RabbitMQ 4.0.5 and Caddy 2.6.2.</summary>
public sealed class ServerLogTests
{
    private const string OldData = """
        BOOT FAILED
        ===========
        Error during startup: {error,failed_to_initialize_feature_flags_registry}

        """;

    private const string CaddyLog = """
        Reloaded caddy.service - Caddy.
        {"level":"error","msg":"validating authorization","identifier":"a.test","error":"authorization failed: connection refused","attempt":2}
        {"level":"error","msg":"will retry","error":"[a.test] Obtain: no solvers available","attempt":1}
        {"level":"error","msg":"validating authorization","identifier":"admin.a.test","error":"authorization failed: HTTP 403","attempt":2}
        {"level":"error","msg":"will retry","error":"[admin.a.test] Obtain: no solvers available","attempt":2}
        """;

    [Fact]
    public void Data_of_an_earlier_broker_is_named_until_a_start_succeeds()
    {
        Assert.Contains("data of its previous version", BrokerLog.FindCause(OldData), StringComparison.Ordinal);
        Assert.Null(BrokerLog.FindCause($"{OldData}[info] <0.616.0> Server startup complete; 0 plugins started."));
    }

    [Fact]
    public void Damaged_files_of_the_broker_are_not_blamed_on_an_upgrade() =>
        Assert.Equal("RabbitMQ doesn't start, because its files are damaged.", BrokerLog.FindCause(OldData, hasDamagedFlags: true));

    [Theory]
    [InlineData("[ERROR] InnoDB: Upgrade after a crash is not supported. This redo log was created before MariaDB 10.2.2", "damaged")]
    [InlineData("[ERROR] Could not open mysql.plugin table: \"Table 'mysql.plugin' doesn't exist\"", "damaged or missing")]
    [InlineData("mariadbd: Can't change dir to '/var/lib/mysql/' (Errcode: 2 \"No such file or directory\")", "damaged or missing")]
    [InlineData("mariadbd: Can't change dir to '/var/lib/mysql/' (Errcode: 13 \"Permission denied\")", "start: Permission denied.")]
    [InlineData("[ERROR] mariadbd: unknown variable 'innodb_size=1'", "start: mariadbd: unknown variable 'innodb_size=1'.")]
    public void The_last_failed_start_of_the_database_server_is_explained_until_one_succeeds(string error, string cause)
    {
        var log = $"[ERROR] InnoDB: Plugin initialization aborted\n[ERROR] Aborting\n{error}\n[ERROR] Aborting\n[Note] Starting MariaDB\n";

        Assert.Contains(cause, DatabaseLog.Explain(log).Cause, StringComparison.Ordinal);
        Assert.Equal("The database server is stopped.", DatabaseLog.Explain($"{log}[Note] mariadbd: ready for connections.").Cause);
    }

    [Fact]
    public void Another_failure_of_the_broker_is_quoted()
    {
        const string start = "2026-12-28 08:42:53.834525+00:00 [error] <0.216.0> ";
        const string log = $"{OldData}{start}BOOT FAILED\n{start}===========\n{start}Error during startup: {{error,eacces}}\n";

        Assert.Equal("RabbitMQ doesn't start: Error during startup: {error,eacces}.", BrokerLog.FindCause(log));
    }

    [Fact]
    public void A_rebuild_names_the_virtual_hosts_of_other_programs()
    {
        Assert.Contains("the virtual hosts blog, wiki", BrokerRebuild.DescribeLoss("/old", ["blog", "wiki"]), StringComparison.Ordinal);
        Assert.DoesNotContain("virtual hosts", BrokerRebuild.DescribeLoss("/old", []), StringComparison.Ordinal);
    }

    [Fact]
    public void A_missing_certificate_has_the_reason_and_the_attempt_of_its_own_name()
    {
        Assert.Equal(
            new CaddyCertificates.Failure("authorization failed: connection refused", 1),
            CaddyCertificates.FindFailure(CaddyLog, "a.test")
        );
        Assert.Null(CaddyCertificates.FindFailure(CaddyLog, "b.test"));
    }
}

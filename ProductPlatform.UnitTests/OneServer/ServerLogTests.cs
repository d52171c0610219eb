using ProductPlatform.Server.Operating;
using ProductPlatform.Server.Servers;

namespace ProductPlatform.UnitTests.OneServer;

/// <summary>Tests the causes that are read from logs. The lines are shortened ones of RabbitMQ 4.0.5 and Caddy 2.6.2.</summary>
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

using Admin.Data.Consistency;
using ProductPlatform.Operations;
using ProductPlatform.Server.Monitoring;
using ProductPlatform.Server.Platform;

namespace ProductPlatform.UnitTests.Messaging;

public sealed class ComparisonStateTests
{
    [Theory]
    [InlineData(1, 600, false)]
    [InlineData(4, 600, true)]
    [InlineData(600, 1, false)]
    [InlineData(600, 4, true)]
    public void A_late_round_is_reported_unless_the_platform_has_just_started(int minutesLate, int minutesRunning, bool isReported)
    {
        var now = new DateTime(2027, 1, 2, 12, 0, 0, DateTimeKind.Utc);
        var state = new ConsistencyState { DueAt = now.AddMinutes(-minutesLate) };

        Assert.Equal(isReported, state.FindStall(now, started: now.AddMinutes(-minutesRunning)) is not null);
    }

    [Fact]
    public void The_status_of_a_server_shows_a_difference_once_beside_other_failures()
    {
        List<HealthFailure> failures =
        [
            new(Service.AdminApi, "mail", "is degraded", IsOutage: false),
            new(Service.AdminApi, "consistency", "is degraded (Run resync.)", IsOutage: false),
            new(Service.AdminWorker, "consistency", "is degraded (Run resync.)", IsOutage: false),
        ];

        Assert.Matches("^PROBLEM .*Run resync", Assert.Single(ServiceFindings.DescribeData(failures)).ToString());
    }
}

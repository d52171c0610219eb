using Microsoft.Extensions.Diagnostics.HealthChecks;
using ProductPlatform.Hosting;

namespace ProductPlatform.Tests.Servers;

public sealed class FastReadinessTests : IHealthCheck
{
    private readonly SkippedDelays _time = new();
    private int _failures;

    [Fact]
    public async Task A_server_that_becomes_ready_during_the_check_is_healthy()
    {
        _failures = 3;
        Assert.Equal(HealthStatus.Healthy, (await CheckAsync()).Status);
    }

    [Fact]
    public async Task A_server_that_does_not_respond_is_unhealthy_after_five_seconds()
    {
        _failures = int.MaxValue;
        Assert.Equal("not ready", (await CheckAsync()).Description);
        Assert.InRange(_time.Elapsed, TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(6));
    }

    Task<HealthCheckResult> IHealthCheck.CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken) =>
        Task.FromResult(_failures-- > 0 ? HealthCheckResult.Unhealthy("not ready") : HealthCheckResult.Healthy());

    private Task<HealthCheckResult> CheckAsync() => new FastReadiness(this, _time).CheckHealthAsync(new HealthCheckContext());

    /// <summary>A clock that ends each delay at once, and advances only by the length of these delays.</summary>
    private sealed class SkippedDelays : TimeProvider
    {
        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        internal TimeSpan Elapsed { get; private set; }

        public override long GetTimestamp() => Elapsed.Ticks;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Elapsed += dueTime;
            return base.CreateTimer(callback, state, TimeSpan.Zero, period);
        }
    }
}

using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Http.Resilience;
using Microsoft.Extensions.Options;

namespace ProductPlatform.SystemTests.FlaskApi;

/// <summary>Tests the settings of the requests with which Main.Api asks Admin for a user.</summary>
public sealed class AdminUsersSettingsTests(MainApiFixture main) : IAsyncLifetime, IClassFixture<MainApiFixture>
{
    private readonly AdminStub _admin = new();

    public Task InitializeAsync() => _admin.StartAsync();

    [Theory]
    [InlineData("AdminUsers:Resilience:AttemptTimeout:Timeout", "01:00:00", "attempt timeout")]
    [InlineData("AdminUsers:Resilience:TotalRequestTimeout:Timeout", "00:00:00.500", "Total request timeout")]
    [InlineData("AdminUsers:Resilience:CircuitBreaker:SamplingDuration", "00:00:01", "sampling duration")]
    [InlineData("AdminUsers:Resilience:Retry:MaxRetryAttempts", "0", "MaxRetryAttempts")]
    [InlineData("AdminUsers:Resilience:RateLimiter:DefaultRateLimiterOptions:PermitLimit", "0", "PermitLimit")]
    public void A_process_with_invalid_settings_does_not_start(string key, string value, string expected)
    {
        var fault = Assert.ThrowsAny<Exception>(() => main.Start(_admin, (key, value)));
        Assert.Contains(expected, fault.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void The_short_setting_names_change_the_defaults_of_the_pipeline()
    {
        using var app = main.Start(
            _admin,
            ("AdminUsers:AttemptTimeout", "00:00:03"),
            ("AdminUsers:TotalTimeout", "00:00:11"),
            ("AdminUsers:Retries", "5"),
            ("AdminUsers:RetryDelay", "00:00:00.2"),
            ("AdminUsers:BreakerWindow", "00:00:30"),
            ("AdminUsers:BreakerMinimum", "7"),
            ("AdminUsers:BreakerPause", "00:00:09"),
            ("AdminUsers:Resilience:CircuitBreaker:BreakDuration", "00:00:08")
        );

        var pipeline = app.Services.GetRequiredService<IOptionsMonitor<HttpStandardResilienceOptions>>().Get("AdminUsers-standard");

        Assert.Equal(
            (3, 11, 5, 0.2, 30, 7, 8),
            (
                pipeline.AttemptTimeout.Timeout.TotalSeconds,
                pipeline.TotalRequestTimeout.Timeout.TotalSeconds,
                pipeline.Retry.MaxRetryAttempts,
                pipeline.Retry.Delay.TotalSeconds,
                pipeline.CircuitBreaker.SamplingDuration.TotalSeconds,
                pipeline.CircuitBreaker.MinimumThroughput,
                pipeline.CircuitBreaker.BreakDuration.TotalSeconds
            )
        );
    }

    public Task DisposeAsync() => _admin.StopAsync();
}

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
    public void The_defaults_leave_time_for_a_third_attempt()
    {
        using var app = main.Start(_admin);

        var pipeline = app.Services.GetRequiredService<IOptionsMonitor<HttpStandardResilienceOptions>>().Get("AdminUsers-standard");

        Assert.True(pipeline.Retry.MaxRetryAttempts >= 2);
        Assert.True(pipeline.TotalRequestTimeout.Timeout > 3 * (pipeline.AttemptTimeout.Timeout + pipeline.Retry.Delay));
    }

    public Task DisposeAsync() => _admin.StopAsync();
}

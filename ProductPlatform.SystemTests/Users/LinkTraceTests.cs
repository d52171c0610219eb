using Admin.Data.Auth;
using Admin.Data.Users;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Users;

/// <summary>Tests that the key of a link stays out of telemetry.</summary>
public sealed class LinkTraceTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    [Fact]
    public async Task A_key_is_not_in_traces_even_without_the_redaction_of_queries()
    {
        var (_, key) = await InviteAsync();
        await using var traces = await TelemetrySink.StartAsync();
        await using var process = await dashboard.StartProcessAsync(
            ("OTEL_EXPORTER_OTLP_ENDPOINT", traces.Url),
            ("OTEL_EXPORTER_OTLP_PROTOCOL", "http/protobuf"),
            ("OTEL_BSP_SCHEDULE_DELAY", "100"),
            ("OTEL_DOTNET_EXPERIMENTAL_ASPNETCORE_DISABLE_URL_QUERY_REDACTION", "true")
        );

        await process.RequestAsync(HttpMethod.Get, $"/admin/welcome?key={key}");

        await Eventually.IsTrueAsync(() => Task.FromResult(traces.All.Contains("?key=", StringComparison.Ordinal)), "the span arrives");
        Assert.DoesNotContain(key, traces.All, StringComparison.Ordinal);
    }

    private async Task<(User User, string Key)> InviteAsync()
    {
        var user = await dashboard.AddUserAsync(added => added.Groups.Add(new Group { Name = DashboardFixture.NewName("team") }));
        await using var scope = dashboard.App.Services.CreateAsyncScope();
        return (
            user,
            await scope.ServiceProvider.GetRequiredService<AccountLinks>().CreateAsync(user, "test", null, CancellationToken.None)
        );
    }
}

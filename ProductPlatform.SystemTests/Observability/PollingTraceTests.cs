using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Observability;

public sealed class PollingTraceTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    [Fact]
    public async Task The_polling_of_like_counts_makes_no_traces()
    {
        await using var traces = await TelemetrySink.StartAsync();
        await using var process = await dashboard.StartProcessAsync(
            ("OTEL_EXPORTER_OTLP_ENDPOINT", traces.Url),
            ("OTEL_EXPORTER_OTLP_PROTOCOL", "http/protobuf"),
            ("OTEL_BSP_SCHEDULE_DELAY", "100")
        );

        await process.RequestAsync(HttpMethod.Get, "/admin/likes/live?polled=1");
        await process.RequestAsync(HttpMethod.Get, "/admin/login?opened=1");

        await Eventually.IsTrueAsync(
            () => Task.FromResult(traces.All.Contains("?opened=", StringComparison.Ordinal)),
            "the later span arrives"
        );
        Assert.DoesNotContain("?polled=", traces.All, StringComparison.Ordinal);
    }
}

using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Logging;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Observability.Drill;

/// <summary>Watches the platform under other job names and without any exporter, beside another application that always fails.</summary>
public sealed class DrillFixture : IAsyncLifetime
{
    private static readonly (string Shipped, string Changed)[] Changes =
    [
        // The interval also limits the duration of a scrape, which waits for the health checks.
        ("scrape_interval: 15s", "scrape_interval: 4s"),
        ("evaluation_interval: 15s", "evaluation_interval: 1s"),
        // A cause must still fire before its effects, although its detection isn't faster.
        ("for: 1m", "for: 8s"),
        ("for: 2m", "for: 8s"),
        ("for: 3m", "for: 25s"),
        ("[100s]", "[20s]"),
        ("job_name: ", "job_name: shop-"),
        ("scrape_configs:", "scrape_configs:\n  - job_name: billing\n    dns_sd_configs: [{ names: [billing], type: A, port: 80 }]"),
    ];

    private WebApplication? _billing;
    private int _billingErrors;

    internal DrillPlatform Platform { get; private set; } = null!;

    internal AlertmanagerServer Alertmanager { get; private set; } = null!;

    internal PrometheusServer Prometheus { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        Requires.Program("prometheus");
        Alertmanager = new AlertmanagerServer();
        await Alertmanager.StartAsync();
        Platform = new DrillPlatform();
        await Platform.StartAsync();
        var ports = new Dictionary<string, int>(Platform.Ports)
        {
            ["alertmanager"] = Alertmanager.Port,
            ["billing"] = await StartBillingAsync(),
        };
        Prometheus = new PrometheusServer(ports, file =>
            Changes.Aggregate(file, (text, change) => text.Replace(change.Shipped, change.Changed, StringComparison.Ordinal))
        );
        await Prometheus.WaitForTargetsAsync();
    }

    public async Task DisposeAsync()
    {
        foreach (var part in (IAsyncDisposable?[])[Prometheus, Alertmanager, _billing, Platform])
        {
            if (part is not null)
                await part.DisposeAsync();
        }
    }

    private async Task<int> StartBillingAsync()
    {
        var port = LoopbackPort.Find();
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        _billing = builder.Build();
        _billing.Urls.Add($"http://127.0.0.1:{port}");
        _billing.MapGet("/metrics", GetBillingMetrics);
        await _billing.StartAsync();
        return port;
    }

    private string GetBillingMetrics() =>
        $$"""
            http_server_request_duration_seconds_count{http_route="/billing",http_response_status_code="500"} {{Interlocked.Increment(
                ref _billingErrors
            )}}
            health_check_status{check="database"} 2
            health_check_status{check="billing"} 2
            certificate_not_after_seconds{setting="billing"} 0
            messaging_dead_letters{queue="billing.dead"} 7

            """;
}

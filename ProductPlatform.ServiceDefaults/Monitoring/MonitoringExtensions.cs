using System.ComponentModel.DataAnnotations;
using System.Diagnostics.Metrics;
using Microsoft.Extensions.Configuration.Memory;
using OpenTelemetry.Metrics;

namespace ProductPlatform.ServiceDefaults.Monitoring;

/// <summary>Options for metrics; configuration section <c>Monitoring</c>.</summary>
public sealed class MonitoringOptions
{
    public const string SectionName = "Monitoring";

    /// <summary>Tells installations apart that share a Prometheus. By default, it is the host's environment in small letters.</summary>
    [MaxLength(100)]
    public string? Environment { get; set; }
}

internal static class MonitoringExtensions
{
    internal const string MeterName = "ProductPlatform.Health";

    internal static void AddMonitoring(this IHostApplicationBuilder builder)
    {
        builder.AddSettings<MonitoringOptions>(MonitoringOptions.SectionName);
        builder.Services.AddSingleton<HealthMonitor>();

        // The scopes have the trace ID, which an error page shows as its reference. The second key applies if an operator chooses a format.
        builder.Logging.Configure(logging => logging.ActivityTrackingOptions = ActivityTrackingOptions.TraceId);
        Dictionary<string, string?> defaults = new()
        {
            ["Logging:Console:IncludeScopes"] = "true",
            ["Logging:Console:FormatterOptions:IncludeScopes"] = "true",
        };
        builder.Configuration.Add(
            new MemoryConfigurationSource { InitialData = [.. defaults.Where(entry => builder.Configuration[entry.Key] is null)] }
        );
    }

    /// <summary>Maps <c>/metrics</c>, with the current health and the series by which rules recognize a process of this platform.</summary>
    internal static IEndpointConventionBuilder MapMetrics(this WebApplication app)
    {
        var configured = app.Services.GetRequiredService<IOptions<MonitoringOptions>>().Value.Environment;
        KeyValuePair<string, object?>[] tags =
        [
            new("process", app.Environment.ApplicationName.Replace('.', '-').ToLowerInvariant()),
            new("environment", string.IsNullOrEmpty(configured) ? app.Environment.EnvironmentName.ToLowerInvariant() : configured),
            new("version", PlatformVersion.Text),
        ];
        app.Services.GetRequiredService<IMeterFactory>()
            .Create(MeterName)
            .CreateObservableGauge("productplatform.info", () => new Measurement<int>(1, tags), description: "Identifies the process.");

        var health = app.Services.GetRequiredService<HealthMonitor>();
        return app.MapPrometheusScrapingEndpoint(
            "/metrics",
            app.Services.GetRequiredService<MeterProvider>(),
            pipeline =>
                pipeline.Use(
                    async (context, next) =>
                    {
                        await health.PrepareScrapeAsync();
                        await next(context);
                    }
                ),
            optionsName: null
        );
    }
}

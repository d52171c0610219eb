using System.Diagnostics;
using System.Diagnostics.Metrics;
using OpenTelemetry;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;

namespace ProductPlatform.ServiceDefaults;

internal static class TelemetryExtensions
{
    private static readonly string[] PolledPaths =
    [
        "/alive",
        "/health",
        "/metrics",
        "/ready",
        "/admin/likes/live",
        "/admin/progress",
        "/visits",
    ];

    /// <summary>The key of an account's link, and the authorization code of an OpenID Connect provider.</summary>
    private static readonly string[] CredentialArguments = ["key", "code"];

    /// <summary>
    /// The maximum number of time series of an instrument. The SDK allocates memory for all of them when it creates the instrument. The
    /// largest instrument has one for each combination of route, method and status.
    /// </summary>
    private const int MaxSeries = 400;

    /// <summary>Adds metrics for Prometheus, and, if an OTLP endpoint is configured, the export of traces, logs and metrics. Without an
    /// endpoint, no spans are created, because that would take a tenth of the CPU time of a short request.</summary>
    internal static void AddTelemetry(this IHostApplicationBuilder builder, string serviceName)
    {
        // A team's service names its meters and sources after its assembly.
        string[] sources = ["ProductPlatform.*", builder.Environment.ApplicationName, $"{builder.Environment.ApplicationName}.*"];
        var telemetry = builder
            .Services.AddOpenTelemetry()
            .ConfigureResource(resource =>
            {
                // OTEL_RESOURCE_ATTRIBUTES is read again, so that an operator can replace the version.
                resource.AddAttributes([new("service.version", PlatformVersion.Text)]).AddEnvironmentVariableDetector();
                // A name that is set here would override OTEL_SERVICE_NAME, which the SDK reads.
                if (string.IsNullOrEmpty(builder.Configuration["OTEL_SERVICE_NAME"]))
                    resource.AddService(serviceName);
            })
            .WithMetrics(metrics =>
                metrics
                    .AddAspNetCoreInstrumentation()
                    .AddHttpClientInstrumentation()
                    .AddRuntimeInstrumentation()
                    .AddMeter(sources)
                    .AddView(Configure)
                    .AddPrometheusExporter()
            );
        if (string.IsNullOrWhiteSpace(builder.Configuration["OTEL_EXPORTER_OTLP_ENDPOINT"]))
            return;

        builder.Logging.AddOpenTelemetry(logging =>
        {
            logging.IncludeFormattedMessage = true;
            logging.IncludeScopes = true;
        });
        // Who configures a sampler decides about the reads, too.
        var reads = string.IsNullOrEmpty(builder.Configuration["OTEL_TRACES_SAMPLER"]) ? new ReadTraces(TimeProvider.System) : null;
        telemetry
            .WithTracing(tracing =>
                tracing
                    .SetSampler(new ParentBasedSampler(new BackgroundSampler(builder.CreateSampler())))
                    .AddAspNetCoreInstrumentation(options =>
                    {
                        options.Filter = context => IsWorthTracing(context) && reads?.IsTraced(context) != false;
                        options.EnrichWithHttpRequest = RedactCredentials;
                    })
                    .AddHttpClientInstrumentation()
                    .AddSource(sources)
            )
            .UseOtlpExporter();
    }

    /// <summary>The meter of Kestrel's buffers would record several values for each request.</summary>
    private static MetricStreamConfiguration Configure(Instrument instrument) =>
        instrument.Meter.Name == "Microsoft.AspNetCore.MemoryPool"
            ? MetricStreamConfiguration.Drop
            : new() { CardinalityLimit = MaxSeries };

    /// <summary>Creates the sampler from OpenTelemetry's environment variables, which the SDK ignores if the code sets one.</summary>
    private static Sampler CreateSampler(this IHostApplicationBuilder builder)
    {
        switch (builder.Configuration["OTEL_TRACES_SAMPLER"])
        {
            case "always_off" or "parentbased_always_off":
                return new AlwaysOffSampler();
            case "traceidratio" or "parentbased_traceidratio":
                return new TraceIdRatioBasedSampler(builder.Configuration.GetValue("OTEL_TRACES_SAMPLER_ARG", 1.0));
            case not (null or "" or "always_on" or "parentbased_always_on"):
                builder.Services.AddStartWarning(
                    "OTEL_TRACES_SAMPLER is ignored because its value is not supported. Use always_on, always_off, traceidratio, "
                        + "or one of them with the prefix parentbased_."
                );
                break;
        }

        return new AlwaysOnSampler();
    }

    /// <summary>Redacts queries with credentials also where the SDK's redaction is turned off, as under the AppHost.</summary>
    private static void RedactCredentials(Activity activity, HttpRequest request)
    {
        if (CredentialArguments.Any(request.Query.ContainsKey))
        {
            activity.SetTag(
                "url.query",
                QueryString.Create(request.Query.Keys.ToDictionary(name => name, string? (_) => "Redacted")).Value
            );
        }
    }

    /// <summary>Excludes probes, live counts, reports of visits and files, which are so frequent that their traces would hide the others.</summary>
    private static bool IsWorthTracing(HttpContext context) =>
        !Path.HasExtension(context.Request.Path.Value)
        && !PolledPaths.Any(path => context.Request.Path.StartsWithSegments(path, StringComparison.Ordinal));
}

/// <summary>
/// Drops traces that start with a client span. No request or message caused them, so they belong to the polling of background services.
/// Another sampler decides about all other traces.
/// </summary>
internal sealed class BackgroundSampler(Sampler inner) : Sampler
{
    public override SamplingResult ShouldSample(in SamplingParameters samplingParameters) =>
        samplingParameters.Kind == ActivityKind.Client ? new SamplingResult(SamplingDecision.Drop) : inner.ShouldSample(samplingParameters);
}

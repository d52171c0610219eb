using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.FileProviders;
using ProductPlatform.ServiceDefaults.Monitoring;

namespace ProductPlatform.ServiceDefaults;

/// <summary>Configures the defaults of all processes: health checks, telemetry, resilience and service discovery.</summary>
public static class ServiceDefaultsExtensions
{
    /// <summary>The default directory for secrets of Docker, Podman and Compose.</summary>
    private const string SecretsDirectory = "/run/secrets";

    /// <summary>Adds health checks, OpenTelemetry, resilient HTTP clients and service discovery.</summary>
    /// <param name="serviceName">The name of the service in telemetry when <c>OTEL_SERVICE_NAME</c> is not set.</param>
    public static void AddServiceDefaults(this IHostApplicationBuilder builder, string serviceName)
    {
        StartFailure.Register();
        builder.AddSecretFiles();
        builder.Services.AddVersionLog();
        builder.Services.AddSingleton(TimeProvider.System);
        builder.Services.AddHealthChecks().AddCheck("self", () => HealthCheckResult.Healthy(), [HealthTags.Live]);
        builder.AddTelemetry(serviceName);
        builder.AddMonitoring();

        builder.Configuration.AddServiceNamesWithUnderscores();
        builder.Services.AddServiceDiscovery();
        builder.Services.ConfigureHttpClientDefaults(http =>
        {
            http.AddStandardResilienceHandler();
            http.AddServiceDiscovery();
            http.AddHttpMessageHandler(() => new SocketErrorHandler());
        });

        // Long enough to complete and acknowledge a batch, and shorter than the default grace period of Kubernetes (30 s).
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = TimeSpan.FromSeconds(20));
    }

    /// <summary>Reads settings from files, whose names are those of environment variables (<c>ConnectionStrings__maindb</c>). Unlike
    /// environment variables, their values aren't visible in process listings. Changed files are read again.</summary>
    private static void AddSecretFiles(this IHostApplicationBuilder builder)
    {
        var directory = builder.Configuration["Secrets:Directory"] is { Length: > 0 } other ? other : SecretsDirectory;
        if (!Directory.Exists(directory))
            return;

        builder.Configuration.AddKeyPerFile(source =>
        {
            // Polls the files. Kubernetes replaces the directory that they link to, which causes no change notification for the files.
            source.FileProvider = new PhysicalFileProvider(directory) { UsePollingFileWatcher = true, UseActivePolling = true };
            source.ReloadOnChange = true;
        });
    }
}

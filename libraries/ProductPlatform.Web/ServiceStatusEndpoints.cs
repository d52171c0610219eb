using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using ProductPlatform.ServiceDefaults.Monitoring;
using ProductPlatform.Web.OpenApi;

namespace ProductPlatform.Web;

/// <summary>Maps the endpoints for the readiness of a service and the state of its connections.</summary>
public static class ServiceStatusEndpoints
{
    public static void MapServiceStatus(this IEndpointRouteBuilder app, string healthPath, string service)
    {
        // The status is 400 for hosts that are not served (AllowedHosts).
        app.MapGetAndHead("/ready", GetReadinessAsync)
            .WithName("getReadiness")
            .WithTags(ApiDescriptionExtensions.StatusTag)
            .WithSummary("Check readiness")
            .Produces<Readiness>()
            .Produces<Readiness>(StatusCodes.Status503ServiceUnavailable)
            .DescribeRetryAfter(StatusCodes.Status503ServiceUnavailable)
            .Produces<string>(StatusCodes.Status400BadRequest, "text/html");
        app.MapGetAndHead(healthPath, (HttpContext context, HealthCheckService checks) => CheckAsync(context, checks, service))
            .WithName("getHealth")
            .WithTags(ApiDescriptionExtensions.StatusTag)
            .WithSummary("Check health")
            .Produces<ServiceStatus>()
            .Produces<ServiceStatus>(StatusCodes.Status500InternalServerError)
            .Produces<string>(StatusCodes.Status400BadRequest, "text/html");
    }

    private static async Task<IResult> GetReadinessAsync(
        HttpResponse response,
        IServiceProvider services,
        CancellationToken cancellationToken
    )
    {
        if (!await services.GetRequiredService<FirstRead>().HasSucceededAsync(cancellationToken))
        {
            response.Headers.RetryAfter = ExceptionResponses.RetryAfter;
            return new CompactJsonResult<Readiness>(new("starting"), StatusCodes.Status503ServiceUnavailable);
        }

        foreach (var condition in services.GetServices<ReadyCondition>())
            await condition(cancellationToken);
        return new CompactJsonResult<Readiness>(new("ok"));
    }

    private static async Task<IResult> CheckAsync(HttpContext context, HealthCheckService checks, string service)
    {
        var report = await checks.CheckHealthAsync(context.RequestAborted);
        // With a read-only database, the service can still serve lists and pages.
        var database = AllChecks(report, HealthTags.Database, status => status != HealthStatus.Unhealthy);
        var messaging = AllChecks(report, HealthTags.Messaging, status => status == HealthStatus.Healthy);

        // Requests require the database. Without the broker, events wait in the outbox.
        var status =
            !database ? "unhealthy"
            : report.Status == HealthStatus.Healthy ? "healthy"
            : "degraded";
        return new CompactJsonResult<ServiceStatus>(
            new(status, Describe(database), Describe(messaging), service),
            database ? StatusCodes.Status200OK : StatusCodes.Status500InternalServerError
        );
    }

    private static bool AllChecks(HealthReport report, string tag, Func<HealthStatus, bool> condition) =>
        report.Entries.Values.Where(entry => entry.Tags.Contains(tag)).All(entry => condition(entry.Status));

    private static string Describe(bool connected) => connected ? "connected" : "disconnected";

    private sealed record Readiness(string Status);

    private sealed record ServiceStatus(string Status, string Database, string Messaging, string Service);
}

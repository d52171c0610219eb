using System.Text.Json;
using Microsoft.AspNetCore.Diagnostics.HealthChecks;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using ProductPlatform.ServiceDefaults.Monitoring;

namespace ProductPlatform.ServiceDefaults.Management;

internal static class HealthEndpoints
{
    internal static void MapHealth(this WebApplication app)
    {
        app.MapHealthChecks(
            "/alive",
            new HealthCheckOptions { Predicate = check => check.Tags.Contains(HealthTags.Live), ResponseWriter = WriteLivenessAsync }
        );
        app.MapHealthChecks("/health", new HealthCheckOptions { ResponseWriter = WriteHealthAsync });
    }

    /// <summary>
    /// With <c>?afterFirstRead</c>, a process must also have read its database once. Deployments probe this instead of <c>/ready</c> of a
    /// worker, because an earlier version ignores the argument, and can therefore be deployed again.
    /// </summary>
    private static async Task WriteLivenessAsync(HttpContext context, HealthReport report)
    {
        if (
            context.Request.Query.ContainsKey("afterFirstRead")
            && !await context.RequestServices.GetRequiredService<FirstRead>().HasSucceededAsync(context.RequestAborted)
        )
        {
            context.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
            report = new HealthReport(report.Entries, HealthStatus.Unhealthy, report.TotalDuration);
        }

        await WriteAsync(context, report);
    }

    private static Task WriteHealthAsync(HttpContext context, HealthReport report)
    {
        context.RequestServices.GetRequiredService<HealthMonitor>().Record(report);
        return WriteAsync(context, report);
    }

    /// <summary>Writes the status and, if permitted, each check without its exception, which can contain secrets.</summary>
    private static Task WriteAsync(HttpContext context, HealthReport report)
    {
        context.Response.ContentType = "application/json";
        if (HttpMethods.IsHead(context.Request.Method))
            return Task.CompletedTask;

        var status = Name(report.Status);
        object body = context.HasManagementAccess()
            ? new
            {
                status,
                checks = report.Entries.ToDictionary(
                    entry => entry.Key,
                    entry => new { status = Name(entry.Value.Status), description = entry.Value.Description }
                ),
            }
            : new { status };
        return JsonSerializer.SerializeAsync(context.Response.Body, body, cancellationToken: context.RequestAborted);
    }

    private static string Name(HealthStatus status) => status.ToString().ToLowerInvariant();
}

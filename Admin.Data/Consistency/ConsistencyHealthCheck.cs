using System.Globalization;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Admin.Data.Consistency;

/// <summary>Reports Degraded while Admin and Main have a lasting difference, or aren't compared. All replicas report the same.</summary>
/// <param name="services">Provides the context, which can't be created while no database is configured.</param>
/// <param name="started">When this process started, in UTC.</param>
internal sealed class ConsistencyHealthCheck(IServiceProvider services, TimeProvider time, DateTime started) : IHealthCheck
{
    public async Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        try
        {
            var state = await services.GetRequiredService<ConsistencyStore>().ReadAsync(cancellationToken);
            Dictionary<string, object> data = new() { [ConsistencyState.HealthKey] = state ?? new ConsistencyState() };
            if ((state?.FindStall(time.GetUtcNow().UtcDateTime, started) ?? state?.Report) is { } problem)
                return HealthCheckResult.Degraded(problem, data: data);

            return HealthCheckResult.Healthy(
                state?.ComparedAt is { } compared
                    ? $"compared at {compared.ToString("u", CultureInfo.InvariantCulture)}"
                    : "not compared yet",
                data
            );
        }
        catch (Exception exception) when (DatabaseFailure.IsUnusable(exception))
        {
            // The health check of the database reports the failure.
            return HealthCheckResult.Healthy("not known while the database is unavailable");
        }
    }
}

public static class ConsistencyHealthExtensions
{
    public static void AddConsistencyHealth(this IHostApplicationBuilder builder) =>
        builder
            .Services.AddHealthChecks()
            .AddTypeActivatedCheck<ConsistencyHealthCheck>(
                "consistency",
                HealthStatus.Degraded,
                tags: [],
                timeout: TimeSpan.FromSeconds(5),
                TimeProvider.System.GetUtcNow().UtcDateTime
            );
}

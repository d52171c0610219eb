using Admin.Api.Dashboard.Products.Editing;
using Admin.Api.Dashboard.Warnings;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using ProductPlatform.Messaging.Receiving;

namespace Admin.Api.Dashboard;

/// <summary>The health of this process, with the messages that are stuck in the workers. The broker doesn't count those as waiting.</summary>
internal sealed class OverviewHealth(HealthCheckService checks, QueueAges ages, ShopLookup shop, AdminDbContext db, TimeProvider time)
{
    internal async Task<HealthReport> CheckAsync(CancellationToken cancellationToken)
    {
        var inMain = shop.FindStuckAsync(cancellationToken);
        var report = await checks.CheckHealthAsync(cancellationToken);
        List<StuckMessage> stuck = [.. ages.FindStuck(), .. await StuckMessage.ReadAsync(db, time, cancellationToken), .. await inMain];
        if (stuck.Count == 0)
            return report;

        var entries = report.Entries.ToDictionary();
        entries["delivery"] = new HealthReportEntry(
            HealthStatus.Degraded,
            StuckMessage.Describe(stuck),
            TimeSpan.Zero,
            exception: null,
            data: new Dictionary<string, object> { [Warning.StuckKey] = stuck }
        );
        return new HealthReport(entries, report.TotalDuration);
    }
}

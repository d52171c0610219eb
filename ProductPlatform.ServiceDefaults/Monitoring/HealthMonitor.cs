using System.Diagnostics.Metrics;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ProductPlatform.ServiceDefaults.Monitoring;

/// <summary>
/// Reports each health check as a gauge, and logs those that keep failing. The checks run only if metrics or health are requested, so a shop
/// without monitoring stays idle.
/// </summary>
internal sealed partial class HealthMonitor
{
    private static readonly TimeSpan MaxAgeForScrape = TimeSpan.FromSeconds(5);

    /// <summary>Under the AppHost, the exporter collects every second.</summary>
    private static readonly TimeSpan MaxAgeForExport = TimeSpan.FromSeconds(30);

    /// <summary>A silent database must not make the scrape time out. The next scrape has the result.</summary>
    private static readonly TimeSpan MaxScrapeDelay = TimeSpan.FromSeconds(2);

    /// <summary>Some checks fail during each start.</summary>
    private static readonly TimeSpan LogDelay = TimeSpan.FromSeconds(45);

    private readonly HealthCheckService _checks;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly CancellationToken _stopping;
    private readonly Lock _lock = new();
    private readonly Dictionary<string, (long Since, LastingFailure Failure)> _failing = [];
    private volatile HealthReport? _report;
    private long _reportedAt;
    private Task _refresh = Task.CompletedTask;

    public HealthMonitor(
        HealthCheckService checks,
        IMeterFactory meters,
        IHostApplicationLifetime lifetime,
        TimeProvider time,
        ILogger<HealthMonitor> logger
    )
    {
        _checks = checks;
        _time = time;
        _logger = logger;
        _stopping = lifetime.ApplicationStopping;
        meters
            .Create(MonitoringExtensions.MeterName)
            .CreateObservableGauge(
                "health.check.status",
                Measure,
                description: "0 if the check is healthy, 1 if degraded, 2 if unhealthy."
            );
    }

    internal async Task PrepareScrapeAsync() =>
        await RefreshAsync(MaxAgeForScrape).WaitAsync(MaxScrapeDelay).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    /// <param name="report">The result of all checks.</param>
    internal void Record(HealthReport report)
    {
        lock (_lock)
        {
            _report = report;
            _reportedAt = _time.GetTimestamp();
            foreach (var (name, entry) in report.Entries)
                LogChange(name, entry);
        }
    }

    private void LogChange(string name, HealthReportEntry entry)
    {
        if (entry.Status == HealthStatus.Healthy)
        {
            if (_failing.Remove(name, out var ended) && ended.Failure.End())
                Log.Healthy(_logger, name);
        }
        else if (!_failing.TryGetValue(name, out var known))
        {
            _failing[name] = (_time.GetTimestamp(), new LastingFailure(_time));
        }
        else if (_time.GetElapsedTime(known.Since) >= LogDelay)
        {
            var level = known.Failure.Add(entry.Status.ToString());
            Log.Failing(_logger, level, name, entry.Description, entry.Exception);
        }
    }

    private Task RefreshAsync(TimeSpan maxAge)
    {
        lock (_lock)
        {
            if (_refresh.IsCompleted && (_report is null || _time.GetElapsedTime(_reportedAt) > maxAge))
                _refresh = Task.Run(async () => Record(await _checks.CheckHealthAsync(_stopping)), _stopping);
            return _refresh;
        }
    }

    private IEnumerable<Measurement<int>> Measure()
    {
        _ = RefreshAsync(MaxAgeForExport);
        return _report?.Entries.Select(entry => new Measurement<int>(
            GetLevel(entry.Value.Status),
            new KeyValuePair<string, object?>("check", entry.Key)
        ))
            ?? [];
    }

    private static int GetLevel(HealthStatus status) =>
        status switch
        {
            HealthStatus.Healthy => 0,
            HealthStatus.Degraded => 1,
            _ => 2,
        };

    private static partial class Log
    {
        [LoggerMessage("The health check {Check} keeps failing: {Description}")]
        internal static partial void Failing(ILogger logger, LogLevel level, string check, string? description, Exception? failure);

        [LoggerMessage(LogLevel.Information, "The health check {Check} is healthy again.")]
        internal static partial void Healthy(ILogger logger, string check);
    }
}

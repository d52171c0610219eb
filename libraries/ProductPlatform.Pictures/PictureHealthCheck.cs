using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ProductPlatform.Pictures;

/// <summary>Reports a failing storage as degraded, because everything except pictures still works.</summary>
internal sealed class PictureHealthCheck(MonitoredStorage storage, TimeProvider time) : IHealthCheck
{
    /// <summary>Anybody can request the health, and requests to a bucket cost money.</summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private Task<HealthCheckResult>? _result;
    private long _startedAt;

    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        lock (_lock)
        {
            if (_result is null || time.GetElapsedTime(_startedAt) > MaxAge)
            {
                _startedAt = time.GetTimestamp();
                _result = CheckAsync();
            }

            return _result.WaitAsync(cancellationToken);
        }
    }

    private async Task<HealthCheckResult> CheckAsync()
    {
        try
        {
            await storage.CheckAsync();
            return HealthCheckResult.Healthy("available");
        }
        catch (PictureStorageException exception)
        {
            return HealthCheckResult.Degraded(exception.IsFull ? "no room for pictures" : "unavailable; the log names the cause");
        }
    }
}

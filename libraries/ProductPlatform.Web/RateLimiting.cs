using System.Threading.RateLimiting;
using Microsoft.AspNetCore.RateLimiting;

namespace ProductPlatform.Web;

public static class RateLimiting
{
    /// <summary>Rejects requests above a limit with status 429 and a Retry-After header.</summary>
    public static void RejectWithRetryAfter(this RateLimiterOptions limiter)
    {
        limiter.RejectionStatusCode = StatusCodes.Status429TooManyRequests;
        limiter.OnRejected = static (rejected, _) =>
        {
            var wait = rejected.Lease.TryGetMetadata(MetadataName.RetryAfter, out var time) ? time : TimeSpan.FromMinutes(1);
            rejected.HttpContext.Response.Headers.RetryAfter = $"{Math.Max(1, Math.Ceiling(wait.TotalSeconds))}";
            return ValueTask.CompletedTask;
        };
    }

    /// <param name="limit">The maximum number of requests per minute; 0 means no limit.</param>
    public static RateLimitPartition<string> LimitPerMinute(string client, int limit) =>
        limit == 0
            ? RateLimitPartition.GetNoLimiter("")
            : RateLimitPartition.GetFixedWindowLimiter(client, _ => new FixedWindowRateLimiterOptions
            {
                PermitLimit = limit,
                Window = TimeSpan.FromMinutes(1),
            });
}

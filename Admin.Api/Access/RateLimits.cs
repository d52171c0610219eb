using System.ComponentModel.DataAnnotations;
using System.Threading.RateLimiting;

namespace Admin.Api.Access;

/// <summary>The limits of requests for each client address. The value 0 means no limit.</summary>
internal sealed class RateLimitOptions
{
    internal const string SectionName = "RateLimits";

    /// <summary>The maximum number of sign-in attempts per minute. Failed attempts are also limited by account.</summary>
    [Range(0, 1_000_000)]
    public int SignInsPerMinute { get; set; } = 30;

    /// <summary>The maximum number of API writes per minute. In Development the default is no limit.</summary>
    [Range(0, 1_000_000)]
    public int? WritesPerMinute { get; set; }
}

internal static class RateLimits
{
    internal const string SignIns = "sign-ins";
    internal const string Writes = "writes";

    private const int DefaultWritesPerMinute = 3000;

    internal static void AddRateLimits(this WebApplicationBuilder builder)
    {
        builder
            .AddSettings<RateLimitOptions>(RateLimitOptions.SectionName)
            .PostConfigure(limits => limits.WritesPerMinute ??= builder.Environment.IsDevelopment() ? 0 : DefaultWritesPerMinute);
        builder.Services.AddRateLimiter(limiter =>
        {
            limiter.RejectWithRetryAfter();
            limiter.AddPolicy(SignIns, context =>
                HttpMethods.IsPost(context.Request.Method)
                    ? RateLimiting.LimitPerMinute(GetVisitor(context), GetOptions(context).SignInsPerMinute)
                    : RateLimitPartition.GetNoLimiter("")
            );
            limiter.AddPolicy(Writes, context =>
                RateLimiting.LimitPerMinute(ClientAddress.From(context), GetOptions(context).WritesPerMinute ?? 0)
            );
        });
    }

    /// <summary>Returns the partition key of a sign-in. A browser that has signed in before has its own limit.</summary>
    private static string GetVisitor(HttpContext context) =>
        context.RequestServices.GetRequiredService<DeviceCookie>().LastUser(context) is { } user
            ? $"user {user}"
            : ClientAddress.From(context);

    private static RateLimitOptions GetOptions(HttpContext context) =>
        context.RequestServices.GetRequiredService<IOptions<RateLimitOptions>>().Value;
}

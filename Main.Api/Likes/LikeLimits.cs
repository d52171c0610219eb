using System.ComponentModel.DataAnnotations;
using System.Threading.RateLimiting;

namespace Main.Api.Likes;

/// <summary>The maximum number of likes from one client address; configuration section <c>LikeLimits</c>.</summary>
internal sealed class LikeLimitOptions
{
    internal const string SectionName = "LikeLimits";

    /// <summary>
    /// The maximum number of likes per minute on the storefront. Many visitors can share an address, for example in an office or a mobile
    /// network.
    /// </summary>
    [Range(1, 1_000_000)]
    public int PagePerMinute { get; set; } = 600;

    /// <summary>The maximum number of new visitors per hour and product; 0 means no limit. A whole school can share an address.</summary>
    [Range(0, 1_000_000)]
    public int NewVisitorsPerHour { get; set; } = 200;

    /// <summary>The maximum number of likes per second through the API. 0 means no limit, which is the default in Development.</summary>
    [Range(0, 1_000_000)]
    public int? ApiPerSecond { get; set; }
}

/// <summary>Limits the likes from each client address. Further requests get status 429 with a Retry-After header.</summary>
internal static class LikeLimits
{
    internal const string Page = "likes-page";
    internal const string Api = "likes-api";
    private const int DefaultApiPerSecond = 50;
    private const int BurstSeconds = 4;

    internal static void AddLikeLimits(this WebApplicationBuilder builder)
    {
        builder
            .AddSettings<LikeLimitOptions>(LikeLimitOptions.SectionName)
            .PostConfigure(limits => limits.ApiPerSecond ??= builder.Environment.IsDevelopment() ? 0 : DefaultApiPerSecond);
        builder.Services.AddRateLimiter(limiter =>
        {
            limiter.RejectWithRetryAfter();
            limiter.AddPolicy(Page, context => RateLimiting.LimitPerMinute(ClientAddress.From(context), GetOptions(context).PagePerMinute));
            limiter.AddPolicy(Api, context =>
                GetOptions(context).ApiPerSecond is { } perSecond and > 0
                    ? RateLimitPartition.GetTokenBucketLimiter(ClientAddress.From(context), _ => new TokenBucketRateLimiterOptions
                    {
                        TokenLimit = perSecond * BurstSeconds,
                        TokensPerPeriod = perSecond,
                        ReplenishmentPeriod = TimeSpan.FromSeconds(1),
                    })
                    : RateLimitPartition.GetNoLimiter("")
            );
        });
    }

    private static LikeLimitOptions GetOptions(HttpContext context) =>
        context.RequestServices.GetRequiredService<IOptions<LikeLimitOptions>>().Value;
}

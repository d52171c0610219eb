using System.ComponentModel.DataAnnotations;
using Admin.Data.Actions;
using Admin.Data.Auth;
using Admin.Data.Uploads;
using ProductPlatform.Database.Retention;
using ProductPlatform.ServiceDefaults;

namespace Admin.Data.Retention;

/// <summary>The time after which Admin.Worker deletes data that grows over time.</summary>
public sealed class RetentionOptions
{
    public const string SectionName = "Retention";

    /// <summary>
    /// The product history. A deletion can be undone while its entry exists. Main stores the likes of deleted products for longer than the
    /// maximum of this setting.
    /// </summary>
    [Range(typeof(TimeSpan), "1.00:00:00", "365.00:00:00")]
    public TimeSpan ProductHistory { get; set; } = TimeSpan.FromDays(365);

    /// <summary>Likes by quarter hour, which the charts show.</summary>
    [Range(typeof(TimeSpan), "1.00:00:00", "3660.00:00:00")]
    public TimeSpan HourlyLikes { get; set; } = TimeSpan.FromDays(800);

    /// <summary>Views and clicks by day. With the default, a year can be compared with the one before.</summary>
    [Range(typeof(TimeSpan), "1.00:00:00", "3660.00:00:00")]
    public TimeSpan Visits { get; set; } = TimeSpan.FromDays(800);

    /// <summary>The texts of searches, and the sources and campaigns of arrivals, by day.</summary>
    [Range(typeof(TimeSpan), "1.00:00:00", "3660.00:00:00")]
    public TimeSpan Searches { get; set; } = TimeSpan.FromDays(400);

    [Range(typeof(TimeSpan), "1.00:00:00", "3660.00:00:00")]
    public TimeSpan AuditLog { get; set; } = TimeSpan.FromDays(365);

    [Range(typeof(TimeSpan), "1.00:00:00", "3660.00:00:00")]
    public TimeSpan EndedTokens { get; set; } = TimeSpan.FromDays(365);

    /// <summary>Uploaded pictures that neither a product nor the product history contains.</summary>
    [Range(typeof(TimeSpan), "1.00:00:00", "3660.00:00:00")]
    public TimeSpan UnusedPictures { get; set; } = TimeSpan.FromDays(30);
}

public static class RetentionExtensions
{
    /// <summary>Adds the deletion of old rows (<see cref="RetentionOptions"/>), expired sessions and sign-in failures.</summary>
    public static void AddAdminRetention(this IHostApplicationBuilder builder)
    {
        builder.AddSettings<RetentionOptions>(RetentionOptions.SectionName);
        builder.AddSettings<SignInLimits>(SignInLimits.SectionName);
        builder.AddRetention(
            new RetentionRule<AdminDbContext>("product_history", Option(options => options.ProductHistory), DeleteHistoryAsync),
            RetentionRule.Create<AdminDbContext>("shop_history", "changed_at < {0}", Option(options => options.ProductHistory)),
            new RetentionRule<AdminDbContext>(
                "product_handles",
                _ => TimeSpan.Zero,
                (db, _, token) => ProductHandles.DeleteUnusedAsync(db, token)
            ),
            RetentionRule.Create<AdminDbContext>(
                "product_likes_hourly",
                "hour < {0} AND NOT is_sample",
                Option(options => options.HourlyLikes)
            ),
            RetentionRule.Create<AdminDbContext>("product_visits", "day < DATE({0})", Option(options => options.Visits)),
            RetentionRule.Create<AdminDbContext>("searches", "day < DATE({0})", Option(options => options.Searches)),
            RetentionRule.Create<AdminDbContext>("arrivals", "day < DATE({0})", Option(options => options.Searches)),
            RetentionRule.Create<AdminDbContext>("campaigns", "day < DATE({0})", Option(options => options.Searches)),
            RetentionRule.Create<AdminDbContext>(
                "webhook_totals",
                "changed_at < {0} AND NOT EXISTS (SELECT 1 FROM product WHERE id = product_id)",
                _ => TimeSpan.FromDays(1)
            ),
            RetentionRule.Create<AdminDbContext>(
                "foreign_likes",
                "NOT EXISTS (SELECT 1 FROM product WHERE id = product_id) "
                    + "AND NOT EXISTS (SELECT 1 FROM product_history WHERE product_history.product_id = foreign_likes.product_id)",
                _ => TimeSpan.Zero
            ),
            RetentionRule.Create<AdminDbContext>(
                "private_entries",
                "NOT EXISTS (SELECT 1 FROM product WHERE product.id = private_entries.product_id) "
                    + "AND NOT EXISTS (SELECT 1 FROM product_history WHERE product_history.product_id = private_entries.product_id)",
                _ => TimeSpan.Zero
            ),
            RetentionRule.Create<AdminDbContext>("audit_log", "at < {0}", Option(options => options.AuditLog)),
            RetentionRule.Create<AdminDbContext>("api_tokens", "revoked_at < {0}", Option(options => options.EndedTokens)),
            RetentionRule.Create<AdminDbContext>("api_tokens", "expires_at < {0}", Option(options => options.EndedTokens)),
            RetentionRule.Create<AdminDbContext>("account_links", "expires_at < {0}", _ => TimeSpan.Zero),
            RetentionRule.Create<AdminDbContext>("pending_sign_ins", "expires_at < {0}", _ => TimeSpan.Zero),
            RetentionRule.Create<AdminDbContext>("picture_copies", "finished_at < {0}", _ => TimeSpan.FromDays(7)),
            RetentionRule.Create<AdminDbContext>("upload_parts", "expires_at < {0}", _ => TimeSpan.Zero),
            RetentionRule.Create<AdminDbContext>("import_choices", "used_at < {0}", _ => RememberedChoices.Lifetime),
            RetentionRule.Create<AdminDbContext>("confirmed_actions", ConfirmedAction.ExpiryCondition, _ => ConfirmedAction.Lifetime),
            // Admin.Api has its own session limits, so keep sessions for the longest lifetime that can be configured.
            RetentionRule.Create<AdminDbContext>("sessions", "started_at < {0}", _ => SessionLimits.MaxLifetime),
            RetentionRule.Create<AdminDbContext>("sign_in_failures", "at < {0}", services =>
                services.GetRequiredService<IOptions<SignInLimits>>().Value.RetentionPeriod
            )
        );
    }

    /// <summary>Keeps the newest expired entry of each existing product, because undoing the change after it restores its values.</summary>
    private static async Task<int> DeleteHistoryAsync(AdminDbContext db, DateTime oldest, CancellationToken cancellationToken)
    {
        var expired = db.ProductHistory.Where(entry => entry.ChangedAt < oldest);
        var ids = await expired
            .Where(entry =>
                !db.Products.Any(product => product.Id == entry.ProductId)
                // An entry of a version with fewer fields doesn't replace one that has more.
                || expired.Any(later =>
                    later.ProductId == entry.ProductId
                    && later.Version > entry.Version
                    && (later.HadDetails || !entry.HadDetails)
                    && (later.HadDisplay || !entry.HadDisplay)
                    && (later.HadOtherMembers & entry.HadOtherMembers) == entry.HadOtherMembers
                )
            )
            .OrderBy(entry => entry.ChangedAt)
            .Select(entry => entry.Id)
            .Take(RetentionRule.MaxBatchSize)
            .ToListAsync(cancellationToken);
        await new ChangeFeed(db).ExpireAsync(ids, cancellationToken);
        var deleted = await db.ProductHistory.Where(entry => ids.Contains(entry.Id)).ExecuteDeleteAsync(cancellationToken);

        // The titles of deleted products are read from the history.
        if (deleted > 0)
            await db.RenewCachesAsync(cancellationToken);
        return deleted;
    }

    private static Func<IServiceProvider, TimeSpan> Option(Func<RetentionOptions, TimeSpan> keep) =>
        services => keep(services.GetRequiredService<IOptions<RetentionOptions>>().Value);
}

using System.ComponentModel.DataAnnotations;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using ProductPlatform.Database.Retention;
using ProductPlatform.ServiceDefaults;

namespace Main.Data.Retention;

/// <summary>How long Main keeps old rows; configuration section <c>Retention</c>. Main.Worker deletes older ones.</summary>
public sealed class RetentionOptions
{
    public const string SectionName = "Retention";

    /// <summary>How long <c>reconcile</c> can recognize that the removal of a like is still in a queue or a dead letter.</summary>
    [Range(typeof(TimeSpan), "1.00:00:00", "3660.00:00:00")]
    public TimeSpan RemovedLikes { get; set; } = TimeSpan.FromDays(400);
}

public static class RetentionExtensions
{
    /// <summary>Deletes old removed likes. Products and their likes stay, because Main can't tell a hidden product from a deleted one.</summary>
    public static void AddMainRetention(this IHostApplicationBuilder builder)
    {
        builder.AddSettings<RetentionOptions>(RetentionOptions.SectionName);
        builder.AddRetention(
            RetentionRule.Create<MainDbContext>("removed_likes", "removed_at < {0}", services =>
                services.GetRequiredService<IOptions<RetentionOptions>>().Value.RemovedLikes
            )
        );
    }
}

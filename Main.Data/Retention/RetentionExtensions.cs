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

    /// <summary>
    /// How long deleted products and their likes are kept, at least 400 days. An event that arrives later could restore the product, and
    /// Admin can undo a deletion for up to 365 days.
    /// </summary>
    [Range(typeof(TimeSpan), "400.00:00:00", "3660.00:00:00")]
    public TimeSpan DeletedProducts { get; set; } = TimeSpan.FromDays(400);

    /// <summary>How long <c>reconcile</c> can recognize that the removal of a like is still in a queue or a dead letter.</summary>
    [Range(typeof(TimeSpan), "1.00:00:00", "3660.00:00:00")]
    public TimeSpan RemovedLikes { get; set; } = TimeSpan.FromDays(400);
}

public static class RetentionExtensions
{
    /// <summary>Deletes the rows of deleted products, their likes and removed likes after the times in <see cref="RetentionOptions"/>.</summary>
    public static void AddMainRetention(this IHostApplicationBuilder builder)
    {
        builder.AddSettings<RetentionOptions>(RetentionOptions.SectionName);
        builder.AddRetention(
            new RetentionRule<MainDbContext>("product_user", GetRetention, DeleteLikesAsync),
            RetentionRule.Create<MainDbContext>(
                "product",
                "deleted_at < {0} AND NOT EXISTS (SELECT 1 FROM product_user WHERE product_user.product_id = product.id)",
                GetRetention
            ),
            RetentionRule.Create<MainDbContext>(
                "removed_likes",
                "removed_at < {0}",
                services => services.GetRequiredService<IOptions<RetentionOptions>>().Value.RemovedLikes
            )
        );
    }

    private static TimeSpan GetRetention(IServiceProvider services) =>
        services.GetRequiredService<IOptions<RetentionOptions>>().Value.DeletedProducts;

    /// <summary>Deletes the likes of one product. A statement for all products would read and lock every like.</summary>
    private static async Task<int> DeleteLikesAsync(MainDbContext db, DateTime oldest, CancellationToken cancellationToken)
    {
        var product = await db
            .Products.Where(product => product.DeletedAt < oldest && db.Likes.Any(like => like.ProductId == product.Id))
            .Select(product => (int?)product.Id)
            .FirstOrDefaultAsync(cancellationToken);
        return product is { } id
            ? await db.Database.ExecuteSqlAsync(
                $"DELETE FROM product_user WHERE product_id = {id} LIMIT {RetentionRule.MaxBatchSize}",
                cancellationToken
            )
            : 0;
    }
}

using System.ComponentModel.DataAnnotations;
using System.ComponentModel.DataAnnotations.Schema;
using System.Text.Json;

namespace Admin.Data.Likes;

/// <summary>
/// The part of a product's count for which Main has no likes, such as those of other producers. Without it, they would look like Main's
/// likes that were counted without the inbox, and no lost like of the product could be repaired.
/// </summary>
[Table("foreign_likes")]
public sealed class ForeignLikeCount
{
    [Key]
    [DatabaseGenerated(DatabaseGeneratedOption.None)]
    public int ProductId { get; init; }

    public long Likes { get; init; }

    /// <summary>Adds positive or negative numbers. Call it in a transaction.</summary>
    public static async Task AddAsync(
        AdminDbContext db,
        IEnumerable<(int Product, long Likes)> differences,
        CancellationToken cancellationToken
    )
    {
        if (differences.Order().Select(row => new[] { row.Product, row.Likes }).ToList() is not [_, ..] rows)
            return;

        await db.Database.ExecuteSqlAsync(
            $"""
            INSERT INTO foreign_likes (product_id, likes)
            SELECT liked.id, liked.n
            FROM JSON_TABLE({JsonSerializer.Serialize(rows)}, '$[*]' COLUMNS (id INT PATH '$[0]', n BIGINT PATH '$[1]')) AS liked
            ON DUPLICATE KEY UPDATE likes = foreign_likes.likes + liked.n
            """,
            cancellationToken
        );
    }
}

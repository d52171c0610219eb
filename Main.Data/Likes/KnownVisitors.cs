using System.Text.Json;

namespace Main.Data.Likes;

public static class KnownVisitors
{
    /// <summary>Returns those of the visitors that have a like. It reads at most one row for each, so it needs no cancellation.</summary>
    public static Task<List<Guid>> FindVisitorsWithLikesAsync(this MainDbContext db, IEnumerable<Guid> visitors) =>
        db
            .Database.SqlQuery<Guid>(
                $"""
                SELECT candidate.id AS Value
                FROM JSON_TABLE({JsonSerializer.Serialize(
                    visitors
                )}, '$[*]' COLUMNS (id CHAR(36) CHARACTER SET ascii PATH '$')) AS candidate
                WHERE (SELECT 1 FROM product_user WHERE product_user.visitor_id = candidate.id LIMIT 1)
                """
            )
            .ToListAsync();
}
